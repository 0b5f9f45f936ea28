import { z } from 'zod';
import type { Outcome } from '../errors.js';
import { itemQuantitySchema, mailDomain, maxTotal, network } from '../message-parts/message-fields.js';
import { saleDocumentSchema } from '../messages.js';
import { queueSnapshotSchema } from '../message-parts/stock-update.js';
import type * as View from '../views/views.js';
import { accountId, lane, listOf, readsMax, rid, saleId } from './fields.js';
import type { AttemptResult } from './reserve-requests.js';
import { toOrder, toSeckill } from './row.js';

/** The most ranks that a sale gives out. */
export const queueEntriesMax = 2_000_000;
/** The most entries in one request. */
export const queueBatchMax = 500;

export type QueueEntryView = View.Schema<'QueueEntry'>;

/** An entry, and what the gateway needs to sign the receipt of its order. */
export interface QueueEntryWithOrder {
  entry: QueueEntryView;
  order: { number: number; reservedAtMs: number } | null;
}

/** The units of an item that could still go to waiting entries. */
export interface ItemSupply {
  itemId: string;
  free: number;
  unpaid: number;
  /** The units of the waves that are still to come. */
  inWaves: number;
  /** When the next wave or an earlier session's leftovers are due. */
  nextWaveAtMs: number | null;
  /** When those leftovers are due. Nobody knows yet how many there will be. Absent if none are expected. */
  leftoversAtMs?: number;
}

/** Where an entry stands after its items have sold out. */
export interface Prospects {
  /** `restock`: even all unpaid units and waves couldn't fill the entry. */
  chance: 'some' | 'low' | 'restock';
  items: z.infer<typeof itemQuantitySchema>[];
  missing: (ItemSupply & { quantity: number; ahead: number })[];
  /** The sale's other items that can be bought now. */
  availableItemIds: string[];
  /** When the entry was made or last changed. */
  enteredAtMs: number;
}

const pseudonym = z.string().regex(/^[0-9a-f]{32}$/);
const buyerRequest = { accountId, ipHash: z.string().max(64), items: listOf(itemQuantitySchema, 20), maxTotal };
/** The version of the sale that the caller knows. Until a sale is armed, the order service has no copy of it, only a cache. */
const saleVersion = z.int().min(0);

/** The queue of a sale. A response with a list has one element for each element of the request, in the same order. */
export const queueRequests = {
  /** Adds or changes entries. The gateway has checked the block list and the audience, and that the sale is a race. */
  'put-queue-entries': toOrder({
    saleId,
    saleVersion,
    entries: listOf(
      z.object({
        ...buyerRequest,
        mailDomain,
        network,
        allowPartial: z.boolean(),
        essentialItemIds: z.array(itemQuantitySchema.shape.itemId).max(20).optional(),
        after: rid.optional(),
        /** False if the sale has a challenge that this request has not solved. The buyer must then have a rank already. */
        isVerified: z.boolean(),
      }),
      queueBatchMax,
    ),
  }).response<{ all: Outcome<QueueEntryWithOrder>[] }>(),
  /** `isForEmail`: the reader is not the buyer, so an entry's order does not count as seen. */
  'get-queue-entries': toOrder({
    saleId,
    accountIds: listOf(accountId, readsMax),
    isForEmail: z.boolean().optional(),
  }).response<{
    all: Outcome<QueueEntryWithOrder>[];
  }>(),
  /** Null unless the buyer is on the waitlist. */
  'get-prospects': toOrder({ saleId, accountId }).response<{ prospects: Prospects | null }>(),
  /** Which of these pseudonyms hold a rank from release 1.4 or earlier without an entry or, with `withEntries`, have a waiting entry. Null if the sale has no queue. */
  'find-queue-places': toOrder({ saleId, pseudonyms: listOf(pseudonym, 1_000), withEntries: z.boolean() }).outcome<{
    pseudonyms: string[] | null;
  }>(),
  /** Unlike the broadcasts, this includes an entry that was made a moment ago. */
  'count-queue-entries': toOrder({ saleId }).response<{ waiting: number }>(),
  /** Whom it would affect if the sale, which is still at `edited.version`, became `edited`. */
  'preview-queue-impact': toOrder({ edited: saleDocumentSchema }).response<View.Schema<'QueueImpact'>>(),
  /** The queues that are not over, for a gateway that has missed their broadcasts. */
  'list-sale-queues': toOrder({}).checkedResponse({ lines: z.array(queueSnapshotSchema) }),

  /**
   * From now on, the sale's lanes give units to buyers only with a grant from the queue. `isDrained`: all lanes are loaded, and Postgres
   * has decided every reservation that they have made.
   */
  'enforce-queue': toSeckill({ saleId, lanes: z.int().min(1) }).outcome<{ isDrained: boolean }>(),
  /**
   * Decides direct reservations in a sale with a queue. A grant is durable: if the caller fails to reserve its units, the dispatcher
   * does. `isReadmitted` is for late payments, to which the sale's window and the limit of unpaid reservations do not apply.
   */
  'reserve-in-queue': toOrder({
    saleId,
    attempts: listOf(z.object({ rid, ...buyerRequest, isReadmitted: z.boolean() }), 256),
  }).response<{ results: (AttemptResult | { word: 'granted' })[] }>(),
  /** Reserves units that the queue has granted, and sends them through `place-order` like any other reservation. */
  'reserve-granted': toSeckill({
    saleId,
    lane,
    grants: listOf(z.object({ rid, ...buyerRequest }), 256),
  }).response<{ results: AttemptResult[] }>(),
};
