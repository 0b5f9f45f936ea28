import {
  brokerConfig,
  cipherKeys,
  commonConfig,
  loadConfig,
  outboundConfig,
  postgresConfig,
} from '@floodgate/platform';
import { z } from 'zod';

export const configSchema = z.object({
  ...commonConfig,
  ...brokerConfig,
  ...postgresConfig,
  ...outboundConfig,
  /**
   * Keys that encrypt names, addresses and the secrets of webhooks in the database, as `k2:new,k1:old`. The first one
   * encrypts. Keep a key as long as stored data needs it.
   */
  RECIPIENT_KEYS: cipherKeys,
});
export type Config = z.infer<typeof configSchema>;

export const readConfig = (): Config => loadConfig(configSchema);
