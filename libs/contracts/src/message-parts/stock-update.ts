import { z } from 'zod';
import { idSchema } from './message-fields.js';
import { drawSchema } from '../draws/queue-draw.js';

const timeMs = z.int().min(0);
/** A lane on the stock update that seckill sends to every gateway. All of it comes from one read of Redis. */
export const laneUpdateSchema = z.object({
  saleId: idSchema,
  lane: z.int().min(0),
  epoch: z.int().min(0),
  /** Version of the sale's state in Redis. */
  version: z.int().min(0),
  state: z.enum(['ARMED', 'PAUSED', 'ENDED', 'WITHDRAWN']),
  /** False while the lane is loaded or Redis may have lost data. */
  selling: z.boolean(),
  /** Redis's clock at the read. */
  atMs: timeMs,
  /** True: `items` has all items. False: only those changed since the last message. */
  whole: z.boolean(),
  /** itemId, available, unsettled (held by unpaid orders, may return), and when an earlier session's leftovers are due, if any. */
  items: z.array(z.tuple([idSchema, z.int(), z.int(), timeMs.optional()])),
  /** The number of admissions before those in `admitted`. A gateway with another count requests the whole stock update. */
  admittedFrom: z.int().min(0),
  /** `hash32` of the accounts admitted since. */
  admitted: z.array(z.int().min(0)),
  /** The load of the lane into Redis in which these admissions are counted. Another load may have them in another order. */
  load: z.string().optional(),
  /** The number of reservations so far, and since when the oldest of them waits for Postgres; null: none waits. */
  reserved: z.int().min(0).optional(),
  undecidedSinceMs: timeMs.nullable().optional(),
});
export type LaneUpdate = z.infer<typeof laneUpdateSchema>;

/** The state of one sale's queue, as the order service broadcasts it. Each snapshot is complete, so apply only newer ones. */
export const queueSnapshotSchema = z.object({
  saleId: idSchema,
  /** Postgres's clock at the read. */
  atMs: timeMs,
  /** Accounts that join before this time take part in the draw. */
  drawAtMs: timeMs,
  opensAtMs: timeMs,
  closesAtMs: timeMs,
  /** Accounts that have joined before the draw. */
  joined: z.int().min(0),
  /** The round of the public beacon that will decide the draw, named long before it is published. Absent: none. */
  beacon: z.object({ chain: z.string(), round: z.int().min(1), atMs: timeMs }).optional(),
  /** See `joinedDigest`. Published before that round is. */
  digest: z.string().optional(),
  /** Null before the draw. The seed follows from the sale's secret. */
  draw: drawSchema.nullable(),
  /** The last rank that was given out, or 0 while the draw is still open. */
  last: z.int().min(0),
  /** Since when the queue has had work without making progress. */
  stillSinceMs: timeMs.nullable().optional(),
  queue: z.object({
    isDrawn: z.boolean(),
    /** Waiting entries. */
    waiting: z.int().min(0),
    /** As in the API. */
    waitlistUntil: z.string().optional(),
    exclusions: z.object({ total: z.int(), afterDraw: z.int(), entriesAfterDraw: z.int() }).optional(),
    items: z.array(z.object({ itemId: idSchema, waiting: z.int().min(0), servedUpToRank: z.int().min(0) })),
  }),
});
export type QueueSnapshot = z.infer<typeof queueSnapshotSchema>;

/** Broadcast after changes and each second, never stored. After a gap in a source's `seq` a gateway requests the whole stock update. */
export const stockUpdateSchema = z.object({
  source: z.string(),
  seq: z.int().min(0),
  atMs: timeMs,
  lanes: z.array(laneUpdateSchema),
  /** Queues that have changed, in messages of their own. An empty list only serves to reveal a gap in `seq`. */
  lines: z.array(queueSnapshotSchema).optional(),
});
export type StockUpdate = z.infer<typeof stockUpdateSchema>;
