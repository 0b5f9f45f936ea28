import { brokerConfig, commonConfig, jsonSetting, loadConfig, serverUrl, settingList } from '@floodgate/platform';
import { z } from 'zod';
import { beaconChainSchema, quicknet } from './beacon/beacon-chain.js';

export const configSchema = z.object({
  ...commonConfig,
  ...brokerConfig,
  /**
   * Redis or Valkey, as `redis://:password@host:6379`, or with `rediss://` for TLS. `?sslrootcert=FILE` names the
   * server's own certificate authority.
   */
  REDIS_URL: serverUrl('redis', 'rediss'),
  /** Whether `REDIS_URL` is a node of a Redis Cluster. */
  REDIS_CLUSTER: z.stringbool().default(false),
  /**
   * With `false`, sales are armed although Redis has no append-only file. docs/operate/servers.md says what is at risk
   * then.
   */
  REDIS_AOF_REQUIRED: z.stringbool().default(true),
  /**
   * Servers of the public random beacon drand, such as `https://api.drand.sh`, with commas between. If one fails, the
   * next is asked. With a beacon, a draw depends on a public number that the platform cannot predict. Without servers,
   * draws use no beacon.
   */
  BEACON_URLS: settingList
    .pipe(z.array(z.url({ protocol: /^https?$/, error: 'must be http or https URLs, with commas between' })))
    .default([]),
  /**
   * The chain of the beacon, as the JSON that a server returns at `/CHAIN/info`.
   * @default quicknet
   */
  BEACON_CHAIN: jsonSetting('must be the JSON of /CHAIN/info').pipe(beaconChainSchema).default(quicknet),
});

export type Config = z.infer<typeof configSchema>;

/** Reads the configuration from the environment. @throws ConfigError with every problem in one message */
export const readConfig = (): Config => loadConfig(configSchema);
