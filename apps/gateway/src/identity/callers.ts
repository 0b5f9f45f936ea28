import { Inject, Injectable } from '@nestjs/common';
import {
  apiKeyPrefix,
  because,
  isStaffRole,
  orderLinkPrefix,
  staffTokenPrefix,
  withoutStaffRoles,
  type Actor,
  type Cause,
  type Refusal,
} from '@floodgate/contracts';
import { StaffHosts } from './console-host.js';
import type { Incoming } from '../http/incoming.js';
import type { Operation } from '../openapi/openapi-document.js';
import { ApiKeyVerifier } from './api-keys/api-key-verifier.js';
import { bearerToken, JwtVerifier, type Identity } from './jwt.js';
import { OrderLinkVerifier } from './order-link-verifier.js';
import { StaffLogins } from './staff/staff-logins.js';
import { VirtualBuyers } from './virtual-buyers.js';

const asMerchant = (identity: Identity): Identity =>
  identity && identity !== 'unavailable' ? withoutStaffRoles(identity) : identity;

/** Finds out who sends a request. */
@Injectable()
export class Callers {
  constructor(
    @Inject(JwtVerifier) private readonly tokens: JwtVerifier,
    private readonly virtualBuyers: VirtualBuyers,
    private readonly staff: StaffLogins,
    private readonly keys: ApiKeyVerifier,
    private readonly links: OrderLinkVerifier,
    private readonly hosts: StaffHosts,
  ) {}

  /**
   * The owner of the request's token or key. A promise only if the identity provider or another service must be asked.
   * @param operation an order link identifies nobody unless this operation allows it
   */
  of(request: Incoming, operation?: Operation): Identity | Promise<Identity> {
    const token = bearerToken(request.headers.authorization);
    if (token === null) return null;
    if (token.startsWith(apiKeyPrefix)) return this.keys.verify(token, operation?.rights);
    if (token.startsWith(orderLinkPrefix)) return operation?.allowsOrderLink ? this.links.verify(token, request) : null;
    const identity = token.startsWith(staffTokenPrefix)
      ? this.staff.verify(token)
      : this.tokens.verify(token, Date.now());
    if (!this.hosts.isMerchantHost(request)) return identity;
    return identity instanceof Promise ? identity.then(asMerchant) : asMerchant(identity);
  }

  /** Takes the right to publish from the request's key if it isn't valid now. @returns the refusal, if any */
  async confirmPublishing(request: Incoming): Promise<Refusal | null> {
    const confirmed = await this.keys.confirmPublishing(request.actor);
    if (!confirmed.ok) return confirmed;
    request.actor = confirmed.value;
    return null;
  }

  /** What to tell a caller whose token or key was refused. */
  whyUnknown({ headers }: Incoming): Cause {
    const token = bearerToken(headers.authorization);
    if (token?.startsWith(staffTokenPrefix)) return 'login-expired';
    if (token?.startsWith(orderLinkPrefix)) return 'order-link-refused';
    const cause = token === null ? null : this.tokens.whyRefused(token, Date.now());
    return cause === null ? 'token-needed' : because('token-refused', { cause });
  }

  /** What to tell a person who has none of these roles. */
  whyForbidden(request: Incoming, needed: readonly string[]): Cause {
    const isLimited = this.hosts.isMerchantHost(request) && needed.some(isStaffRole);
    return because(isLimited ? 'staff-host-needed' : 'role-needed', { roles: needed });
  }

  /** The virtual buyer of a rehearsal, if the request is for that sale while it lasts. Null for all other requests. */
  virtualBuyer(operation: Operation, request: Incoming): Actor | null {
    return this.virtualBuyers.of(operation, request);
  }
}
