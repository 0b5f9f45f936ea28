import { brokerConfig, commonConfig, loadConfig, postgresConfig } from '@floodgate/platform';
import { z } from 'zod';

export const configSchema = z.object({
  ...commonConfig,
  ...brokerConfig,
  ...postgresConfig,
  /**
   * The maximum number of lanes (shards) per sale. Each lane can use its own CPU core in Redis and in the order service. Applies to
   * newly approved sales. Raffles, and sales with a per-IP limit or a waitlist, always have one lane. Items or waves with few units
   * reduce the number. To spread a sale over a Redis Cluster, use at least 4: lanes are placed by hash, and with two masters, two
   * lanes always land on the same one.
   */
  SALE_LANES: z.coerce.number().int().min(1).max(64).default(1),
});
export type Config = z.infer<typeof configSchema>;

export const readConfig = (): Config => loadConfig(configSchema);
