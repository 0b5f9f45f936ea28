import { commonConfig, jsonSetting, loadConfig, secret, secretPair } from '@floodgate/platform';
import { z } from 'zod';
import { misbehaviourSchema } from './misbehaviour/misbehaviour.js';
import { walletsSchema } from './wallets/wallets.js';

export const configSchema = z.object({
  ...commonConfig,
  /** The port of the provider's API and of its pages for buyers. */
  PORT: z.coerce.number().int().min(1).max(65_535),
  /** Path of the SQLite file that is the provider's database; created if it is missing. */
  BOOK_FILE: z.string().min(1),
  /** The API key that the order service must send as bearer token. Two during a rotation. */
  SANDBOX_API_KEY: secretPair,
  /** The key that signs the callbacks. */
  SANDBOX_WEBHOOK_SECRET: secret,
  /**
   * The origin in the addresses of the buyers' pages. It is needed if browsers reach the provider at another address
   * than `HOST` and `PORT`.
   */
  PUBLIC_URL: z.url().optional(),
  /** Also serves fakes of Alipay and WeChat Pay, with these identities and keys (JSON). */
  SANDBOX_WALLETS: jsonSetting().pipe(walletsSchema).optional(),
  /**
   * The faults to simulate from the start, as the JSON body of `PUT /v1/misbehaviour`.
   * @default none
   */
  SANDBOX_MISBEHAVIOUR: jsonSetting().pipe(misbehaviourSchema).prefault('{}'),
});

export type Config = z.infer<typeof configSchema>;

/** Reads the process's configuration. Throws one error that lists every problem. */
export const readConfig = (): Config => loadConfig(configSchema);
