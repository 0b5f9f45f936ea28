import { because, refuse, type Refusal } from '@floodgate/contracts';
import { Inject, Injectable } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { gatewayConfigToken, type GatewayConfig } from '../config.js';
import type { Incoming } from '../http/incoming.js';
import { trustedProxies, type Trusts } from '../http/trusted-proxies.js';
import { ClientAddresses } from '../limits/client-address.js';

/** Paths of the console, of its login by mail, and of the operations for staff. */
const isForStaff = (path: string): boolean => /^\/(?:v1\/admin|v1\/login\/staff|console)(?:[/?]|$)/.test(path);

const nameOf = (host = ''): string => host.toLowerCase().replace(/\.?(?::\d+)?$/, '');

/** Knows which hosts have the console and the operations for staff, and for whom. */
@Injectable()
export class StaffHosts {
  private readonly isInNetworks: Trusts | null;

  constructor(
    @Inject(gatewayConfigToken) private readonly config: GatewayConfig,
    private readonly addresses: ClientAddresses,
  ) {
    this.isInNetworks = config.CONSOLE_NETWORKS ? trustedProxies(config.CONSOLE_NETWORKS) : null;
  }

  /** Whether the request came to the host at which merchants work, and roles of staff do not count. */
  isMerchantHost(request: Incoming): boolean {
    const { MERCHANT_HOST } = this.config;
    return MERCHANT_HOST !== undefined && nameOf(request.headers.host) === MERCHANT_HOST;
  }

  /** Refuses a request for the console or for an operation of staff that came to the wrong host, or from the wrong network. */
  refusalOf(request: FastifyRequest): Refusal | null {
    // The route and not the address, which can spell the same path in several ways. Unknown paths have no route.
    if (this.config.CONSOLE_HOST === undefined || !isForStaff(request.routeOptions.url ?? request.url)) return null;
    return this.refusalForStaffPath(request);
  }

  /** As {@link refusalOf}, for a request whose path is known to be for staff. */
  refusalForStaffPath(request: Incoming): Refusal | null {
    const { CONSOLE_HOST } = this.config;
    if (CONSOLE_HOST === undefined || this.isMerchantHost(request)) return null;
    if (nameOf(request.headers.host) !== CONSOLE_HOST) return refuse('NOT_FOUND', 'path-not-found');
    const address = this.addresses.of(request);
    if (!this.isInNetworks || this.isInNetworks(address)) return null;
    return refuse('FORBIDDEN', because('network-not-allowed', { address }));
  }
}
