import {
  brokerConfig,
  cipherKeys,
  commonConfig,
  loadConfig,
  outboundConfig,
  postgresConfig,
  withOtherIssues,
} from '@floodgate/platform';
import { z } from 'zod';
import { internalHosts, ownServerProblems } from './webhooks/internal-hosts.js';

export const configSchema = z
  .object({
    ...commonConfig,
    ...brokerConfig,
    ...postgresConfig,
    ...outboundConfig,
    /**
     * Encryption keys for stored names, addresses and webhook secrets, as `k2:new,k1:old`. The first encrypts new data. Keep old keys
     * for as long as any data uses them.
     */
    RECIPIENT_KEYS: cipherKeys,
    /**
     * Internal hosts that a merchant's webhooks may call, as comma-separated `MERCHANT=ORIGIN` pairs, such as
     * `acme=http://orders.corp.example:8080`. Scheme, host and port must match the webhook's URL. Link-local addresses and Floodgate's
     * own services can't be listed.
     * @default only public HTTPS URLs
     */
    WEBHOOK_INTERNAL_HOSTS: internalHosts.optional(),
  })
  .superRefine((config, context) => {
    for (const message of ownServerProblems(config))
      context.addIssue({ code: 'custom', path: ['WEBHOOK_INTERNAL_HOSTS'], message });
  }, withOtherIssues);
export type Config = z.infer<typeof configSchema>;

export const readConfig = (): Config => loadConfig(configSchema);
