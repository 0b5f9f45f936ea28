import { Inject, Injectable } from '@nestjs/common';
import {
  accountOfVirtualBuyer,
  apiKeyPrefix,
  isRehearsal,
  isStaffRole,
  rehearsalOfToken,
  virtualBuyerKey,
  withoutStaffRoles,
  type Actor,
} from '@floodgate/contracts';
import { PlatformClock } from '../board/platform-clock.js';
import { SaleCatalogue } from '../board/sale-catalogue.js';
import { StaffHosts } from './console-host.js';
import type { Incoming } from '../http/incoming.js';
import type { Operation } from '../openapi/openapi.document.js';
import { ApiKeyVerifier } from './api-keys/api-key.verifier.js';
import { bearerToken, JwtVerifier, type Identity } from './jwt.js';

/** The only operations that a virtual buyer may call. */
const forVirtualBuyers: ReadonlySet<string> = new Set(['createEntryToken', 'createReservation']);

const asMerchant = (identity: Identity): Identity =>
  identity && identity !== 'unavailable' ? withoutStaffRoles(identity) : identity;

/** Finds out who sends a request. */
@Injectable()
export class Callers {
  /** The key of the last known rehearsal. There is only one rehearsal at a time. */
  private known = { secret: '', key: '' };

  constructor(
    @Inject(JwtVerifier) private readonly tokens: JwtVerifier,
    private readonly sales: SaleCatalogue,
    private readonly clock: PlatformClock,
    private readonly keys: ApiKeyVerifier,
    private readonly hosts: StaffHosts,
  ) {}

  /** The owner of the request's token or key. A promise only if the identity provider or promotion must be asked. */
  of(request: Incoming): Identity | Promise<Identity> {
    const token = bearerToken(request.headers.authorization);
    if (token === null) return null;
    if (token.startsWith(apiKeyPrefix)) return this.keys.verify(token);
    const identity = this.tokens.verify(token, Date.now());
    if (!this.hosts.isMerchantHost(request)) return identity;
    return identity instanceof Promise ? identity.then(asMerchant) : asMerchant(identity);
  }

  /** What to tell a caller whose token or key was refused. */
  whyUnknown({ headers }: Incoming): string {
    const token = bearerToken(headers.authorization);
    const cause = token === null ? null : this.tokens.whyRefused(token, Date.now());
    return cause === null ? 'A valid bearer token or key is needed.' : `The token is refused: ${cause}.`;
  }

  /** What to tell a person who has none of these roles. */
  whyForbidden(request: Incoming, needed: readonly string[]): string {
    const isLimited = this.hosts.isMerchantHost(request) && needed.some(isStaffRole);
    return `This needs the role ${needed.join(' or ')}.${isLimited ? ' Roles of staff count only at the host for staff.' : ''}`;
  }

  /** The virtual buyer of a rehearsal, if the request is for that sale while it lasts. Null for all other requests. */
  virtualBuyer({ id }: Operation, { params, headers }: Incoming): Actor | null {
    const { saleId } = params as { saleId?: string };
    if (saleId === undefined || !isRehearsal(saleId) || !forVirtualBuyers.has(id)) return null;
    const token = bearerToken(headers.authorization);
    const sale = this.sales.get(saleId);
    if (token === null || rehearsalOfToken(token) !== saleId || !sale) return null;
    if (this.clock.nowOrLocalMs() >= sale.closesAtMs) return null;
    if (this.known.secret !== sale.ridSecret)
      this.known = { secret: sale.ridSecret, key: virtualBuyerKey(sale.ridSecret) };
    const accountId = accountOfVirtualBuyer(token, this.known.key);
    return accountId === null ? null : { accountId, roles: ['buyer'] };
  }
}
