import { OutboundClient } from '@floodgate/platform';
import type { Config } from '../config.js';
import { gatewayNames } from './internal-hosts.js';

/** Decides which servers a merchant's webhooks may call. In development, they may call any. */
export class WebhookClients {
  constructor(private readonly config: Partial<Config>) {}

  of(merchantId: string): OutboundClient {
    const { NODE_ENV, OUTBOUND_PORTS, WEBHOOK_INTERNAL_HOSTS = [] } = this.config;
    const own = WEBHOOK_INTERNAL_HOSTS.filter((host) => host.merchantId === merchantId);
    return new OutboundClient({
      reach: NODE_ENV === 'production' ? 'public' : 'any',
      listedOrigins: own.map(({ origin }) => origin),
      ownHosts: gatewayNames(this.config),
      timeoutMs: 10_000,
      openPorts: OUTBOUND_PORTS,
    });
  }
}
