import { createServerClient } from '@floodgate/client/server';
import { z } from 'zod';

export const config = z
  .object({
    PORT: z.coerce.number().default(3000),
    DATABASE_FILE: z.string(),
    FLOODGATE_URL: z.url(),
    /** An API key with the right `place-orders`. */
    FLOODGATE_KEY: z.string(),
    WEBHOOK_SECRET: z.string(),
    SALE_ID: z.string(),
    /** The activity that the nightly job fills. Without it, the home page has no widget. */
    CHANNEL_ID: z.string().optional(),
  })
  .parse(process.env);

/** Retries only briefly while a customer waits. After that, the job in FloodgateSync takes over. */
export const floodgate = createServerClient({
  url: config.FLOODGATE_URL,
  key: config.FLOODGATE_KEY,
  patienceMs: 5_000,
});
