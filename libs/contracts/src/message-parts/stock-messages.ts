import { z } from 'zod';
import { accountSchema } from '../people/account.js';
import { releaseFields } from '../sales/waves.js';
import { idSchema, timeMs } from './message-fields.js';

const changedItemSchema = z.object({
  itemId: idSchema,
  stockVersion: z.int().min(1),
  quota: z.int().min(0),
  quotaBefore: z.int().min(0),
  ...releaseFields,
});
export type ChangedItem = z.infer<typeof changedItemSchema>;

/** One request's changes to the quotas of a sale. An outbox or a dead letter from before 2.0 may hold one with its only item inline. */
export const stockChangedSchema = z.preprocess(
  (body) => (typeof body === 'object' && body !== null && 'itemId' in body ? { ...body, items: [body] } : body),
  z.object({
    saleId: idSchema,
    changeId: idSchema,
    items: z.array(changedItemSchema).min(1),
    /** Absent for a change of quotas. */
    action: z.enum(['pull-product', 'restore-product']).optional(),
    accountId: accountSchema,
    reason: z.string(),
    atMs: timeMs,
  }),
);

/** How many armed sessions back a session looks for leftovers, so that the work doesn't grow with the age of a channel. */
export const leftoverSourcesMax = 100;

/** The items that still expect units from an earlier session, with the time at which those are due. Apply only newer versions. */
export const awaitedLeftoversSchema = z.object({ version: z.int().min(1), dueAtMs: z.record(idSchema, timeMs) });
export type AwaitedLeftovers = z.infer<typeof awaitedLeftoversSchema>;
