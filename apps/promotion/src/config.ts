import { brokerConfig, commonConfig, loadConfig, postgresConfig } from '@floodgate/platform';
import { z } from 'zod';

export const configSchema = z.object({
  ...commonConfig,
  ...brokerConfig,
  ...postgresConfig,
  /**
   * The most lanes (shards) of a sale. Each lane can use its own CPU core in Redis and in the order service. Applies to
   * sales that are approved from then on. Raffles and sales with a limit per address or a waitlist always have one lane,
   * and small items or waves reduce the number.
   */
  SALE_LANES: z.coerce.number().int().min(1).max(64).default(1),
});
export type Config = z.infer<typeof configSchema>;

export const readConfig = (): Config => loadConfig(configSchema);
