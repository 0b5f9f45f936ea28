import { providerConfig, providerErrors } from '@floodgate/payment-providers';
import {
  brokerConfig,
  cipherKeys,
  commonConfig,
  loadConfig,
  postgresConfig,
  serverUrl,
  settingList,
  withOtherIssues,
} from '@floodgate/platform';
import { z } from 'zod';

/** Schemes that a browser runs or reads by itself instead of opening an app. */
const browserSchemes = new Set([
  'javascript',
  'vbscript',
  'data',
  'blob',
  'file',
  'filesystem',
  'about',
  'view-source',
]);

const returnConfig = {
  /**
   * Schemes of phone apps to which buyers may return after paying, with commas between: `myshop` for `myshop://paid`.
   * Web pages are always allowed.
   */
  RETURN_SCHEMES: settingList
    .transform((schemes) => schemes.map((scheme) => scheme.toLowerCase().replace(/:(?:\/\/.*)?$/, '')))
    .pipe(
      z.array(
        z
          .string()
          .regex(/^[a-z][a-z0-9+.-]*$/, 'must be schemes such as myshop, with commas between')
          .refine((scheme) => !browserSchemes.has(scheme), 'must be schemes of apps, not those that a browser runs'),
      ),
    )
    .default([]),
};

/**
 * The external warehouse. Leave these out if our own table has the merchants' real stock. Units are requested in
 * blocks. Each request has an id, so that repeating it does no harm.
 */
const warehouseConfig = {
  /**
   * An external warehouse that has the merchants' real stock. Needs `INVENTORY_SECRET`. Without it, the platform's own
   * inventory counts.
   */
  INVENTORY_URL: z.url().optional(),
  /** Signs the requests to the warehouse. */
  INVENTORY_SECRET: z.string().min(16).optional(),
  /** How long a request to the warehouse may take. */
  INVENTORY_TIMEOUT_MS: z.coerce.number().int().min(100).max(60_000).default(5_000),
};
export type WarehouseConfig = { [K in keyof typeof warehouseConfig]?: z.infer<(typeof warehouseConfig)[K]> };

/** Keys that encrypt voucher codes in the database. */
const codeConfig = {
  /**
   * Keys that encrypt voucher codes and the secrets of sales partners in the database, as `k2:new,k1:old`. The first
   * one encrypts. Keep a key as long as stored data needs it.
   */
  CODE_KEYS: cipherKeys,
  /** The key of the fingerprints by which equal voucher codes are found. It must never change. */
  CODE_FINGERPRINT_KEY: z.string().min(16),
};

export const configSchema = z
  .object({
    ...commonConfig,
    ...brokerConfig,
    ...postgresConfig,
    /**
     * A streaming standby (read replica) of the database, for exports and reports. Each instance opens up to ten
     * connections. While the standby lags or is away, they read from the primary.
     */
    DATABASE_STANDBY_URL: serverUrl('postgres', 'postgresql').optional(),
    ...codeConfig,
    ...warehouseConfig,
    ...providerConfig,
    ...returnConfig,
    /**
     * How long an ended sale stays in Redis. Its idempotency keys are deleted with it, and buyers are promised that
     * keys last for a day.
     */
    ARCHIVE_AFTER_HOURS: z.coerce.number().min(24).max(8_760).default(24),
    /**
     * The time from the end of a raffle's entries to the round of the beacon that decides its draw. The list must be stamped in this
     * time. Applies to raffles that are approved from then on.
     * @default 600
     */
    RAFFLE_ROUND_DELAY_SECONDS: z.coerce.number().int().min(1).max(3_600).optional(),
    /**
     * Time-stamping authorities (RFC 3161) that witness the lists of raffles, such as `http://timestamp.digicert.com`, with commas
     * between. If one fails, the next is asked. They get only a hash. Without a witness, no raffle is proven.
     */
    WITNESS_URLS: settingList
      .pipe(z.array(z.url({ protocol: /^https?$/, error: 'must be http or https URLs, with commas between' })))
      .default([]),
  })
  .superRefine((config, context) => {
    for (const error of providerErrors(config)) context.addIssue({ code: 'custom', ...error });
    if ((config.INVENTORY_URL === undefined) !== (config.INVENTORY_SECRET === undefined)) {
      context.addIssue({
        code: 'custom',
        path: [config.INVENTORY_URL ? 'INVENTORY_SECRET' : 'INVENTORY_URL'],
        message: 'needed for the warehouse outside',
      });
    }
  }, withOtherIssues);
export type Config = z.infer<typeof configSchema>;

export const readConfig = (): Config => loadConfig(configSchema);
