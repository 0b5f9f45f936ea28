import { laneOf, type AttemptResult } from '@floodgate/contracts';
import { Database, RequestClient, tracedForOrders } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { chunks } from '../../common/chunks.js';
import { CheckInventory } from '../../purchase/steps/check-inventory.js';
import type { QueueSale } from '../state/queue-sales.js';
import { QueueStore } from '../state/queue.store.js';
import { unlessDown } from '../../common/unless-down.js';
import { leaseOverdueGrants, expireGrantLeases, revokeGrants, type Grant } from '../state/grant-sql.js';
import { lockRoundStock } from './round-stock.js';

const batchMax = 256;
/** The deadline for all requests together. Seckill allows Redis one more second, which still ends within the grants' lease. */
const deadlineMs = 2_000;

/** Results that no retry can change. */
const permanentRefusals: ReadonlySet<string> = new Set(['ended', 'item-not-found', 'key-reused']);
/** Results that usually only mean that Redis lags behind Postgres, or that the units are in another lane. */
const temporaryRefusals: ReadonlySet<string> = new Set(['sold-out', 'not-open', 'overloaded']);

/** Feeds grants to the normal order path: the Lua script deducts their units, and `place-order` brings them back as orders. */
@Injectable()
export class GrantSender {
  constructor(
    private readonly database: Database,
    private readonly client: RequestClient,
    private readonly queues: QueueStore,
    private readonly inventory: CheckInventory,
  ) {}

  async send(sale: QueueSale, grants: readonly Grant[]): Promise<void> {
    await this.retrySoon(sale, await this.reserve(sale, grants));
  }

  /** Sends grants again until they have an order. This is harmless, because Redis knows a reservation by its ID. */
  async resend(sale: QueueSale): Promise<void> {
    const results = await this.reserve(sale, await leaseOverdueGrants(this.database, sale.saleId));
    if (results.values().some(({ word }) => word === 'sold-out' || permanentRefusals.has(word)))
      await this.revoke(sale, results);
    await this.retrySoon(sale, results);
  }

  /** Returns the results by reservation, without those that got no response. */
  private async reserve(sale: QueueSale, grants: readonly Grant[]): Promise<Map<string, AttemptResult>> {
    const { saleId, copy } = sale;
    const results = new Map<string, AttemptResult>();
    const deadlineAtMs = performance.now() + deadlineMs;
    const reserveBatch = async (lane: number, batch: readonly Grant[]): Promise<void> => {
      const sent = batch.map(({ rid, accountId, ipHash, items, maxTotal }) => ({
        rid,
        accountId,
        ipHash,
        items: [...items],
        maxTotal: maxTotal ?? undefined,
      }));
      const request = { saleId, lane, grants: sent };
      const timeoutMs = Math.max(1, Math.ceil(deadlineAtMs - performance.now()));
      const response = await unlessDown(
        tracedForOrders(
          () => batch.map(({ rid }) => rid),
          'reserve-for-winner',
          () => this.client.request('reserve-granted', request, { timeoutMs }),
        ),
      );
      for (const [index, result] of response?.results.entries() ?? []) results.set(batch[index]!.rid, result);
    };
    // One lane at a time, so that lanes do not keep taking the last units from each other.
    for (const [lane, ofLane] of Map.groupBy(grants, ({ accountId }) => laneOf(copy!, accountId)))
      if (performance.now() < deadlineAtMs)
        await Promise.all(chunks(ofLane, batchMax).map((batch) => reserveBatch(lane, batch)));
    return results;
  }

  private retrySoon({ saleId }: QueueSale, results: ReadonlyMap<string, AttemptResult>): Promise<void> {
    const rids = [...results].flatMap(([rid, { word }]) => (temporaryRefusals.has(word) ? rid : []));
    return expireGrantLeases(this.database, saleId, rids);
  }

  /** "Sold out" is only final if Postgres lacks the units too, because an operator has removed them. The worst ranks give way. */
  private revoke({ saleId }: QueueSale, results: ReadonlyMap<string, AttemptResult>): Promise<void> {
    return this.queues.change(saleId, async (tx, queue) => {
      const { pending, free } = (await lockRoundStock(tx, queue, this.inventory, []))!;
      const revoked: string[] = [];
      for (const { rid, items } of pending.toReversed()) {
        const word = results.get(rid)?.word ?? '';
        if (!permanentRefusals.has(word) && !(word === 'sold-out' && items.some(({ itemId }) => free.get(itemId)! < 0)))
          continue;
        revoked.push(rid);
        for (const { itemId, quantity } of items) free.set(itemId, free.get(itemId)! + quantity);
      }
      await revokeGrants(tx, queue, revoked);
    });
  }
}
