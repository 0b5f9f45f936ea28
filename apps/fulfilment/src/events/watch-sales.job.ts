import {
  isRaffle,
  isRehearsal,
  saleStateAt,
  type ResponseOf,
  type LaneUpdate,
  type EventType,
  type SaleState,
} from '@floodgate/contracts';
import { Job, RequestClient } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { SaleUpdateStore, type LiveSale } from './sale-update.store.js';

/** With the time until the events have their numbers, merchants learn within a second that an item is sold out. */
const everyMs = 500;
/** The job is not idle from this time before an opening. */
const soonMs = 10_000;
const stockTimeoutMs = 1_000;
const salesPerRequestMax = 100;
/** Requests for changed stock overlap by this time, because seckill reads a lane a little before it responds. */
const overlapMs = 5_000;
/** All stock is compared this often, in case another instance has stored an outdated result. */
const wholeEveryMs = 60_000;

/** The event for a sale that has reached this state. Other states are `sale.changed`. */
const types: Partial<Record<SaleState, EventType>> = {
  OPEN: 'sale.opened',
  ENDED: 'sale.ended',
  WITHDRAWN: 'sale.ended',
};

/** Writes the events of sales and of items that are sold out or back. */
@Injectable()
export class WatchSalesJob {
  private isFilled = false;
  /** When the stock of each sale was last compared, by Redis's clock. */
  private readonly comparedAtMs = new Map<string, number>();
  private wholeAtMs = performance.now();

  constructor(
    private readonly client: RequestClient,
    private readonly sales: SaleUpdateStore,
  ) {}

  @Job({ name: 'watch-sales', everyMs, watches: ['sale_news'] })
  async run(): Promise<boolean> {
    if (!this.isFilled) await this.fill();
    this.isFilled = true;
    const live = await this.sales.live();
    const nowMs = Date.now();
    for (const sale of live) {
      const state = saleStateAt(sale, nowMs);
      if (state !== sale.toldState || sale.version > sale.toldVersion)
        await this.sales.publishChange(sale, state, (state !== sale.toldState && types[state]) || 'sale.changed');
      // It always follows `sale.ended`, whichever message came first.
      if (sale.isSellingEndDue && types[state] === 'sale.ended') await this.sales.publishSellingEnd(sale.saleId);
    }
    const open = live.filter((sale) => saleStateAt(sale, nowMs) === 'OPEN');
    // The units of a raffle pass from one number to the next, and nobody can buy them in between.
    const races = open.filter((sale) => !isRaffle(sale));
    if (performance.now() - this.wholeAtMs >= wholeEveryMs) {
      this.wholeAtMs = performance.now();
      this.comparedAtMs.clear();
    }
    for (let at = 0; at < races.length; at += salesPerRequestMax)
      await this.watchStock(races.slice(at, at + salesPerRequestMax));
    return open.length > 0 || live.some(({ opensAtMs }) => opensAtMs > nowMs && opensAtMs < nowMs + soonMs);
  }

  /** Adds the sales that were approved before this service knew of events. Merchants are not told what those are like now. */
  private async fill(): Promise<void> {
    const isUpdate = !(await this.sales.isEmpty());
    for (let cursor: string | null = null, isFirst = true; isFirst || cursor !== null; isFirst = false) {
      const page: ResponseOf<'list-published'> = await this.client.request('list-published', { cursor });
      for (const sale of page.sales)
        if (!isRehearsal(sale.saleId)) await this.sales.note(sale, isUpdate ? '' : saleStateAt(sale, Date.now()));
      cursor = page.next;
    }
  }

  private async watchStock(open: readonly LiveSale[]): Promise<void> {
    const saleIds = open.map(({ saleId }) => saleId);
    const changedSinceMs = Math.max(0, Math.min(...saleIds.map((id) => this.comparedAtMs.get(id) ?? 0)) - overlapMs);
    const request = { saleIds, known: 'all', changedSinceMs } as const;
    const stockUpdate = await this.client.request('get-board', request, { timeoutMs: stockTimeoutMs });
    const lanesOf = Map.groupBy(stockUpdate.lanes, ({ saleId }) => saleId);
    for (const sale of open) {
      const lanes = lanesOf.get(sale.saleId) ?? [];
      // Without lanes, the sale has not changed, or is not in Redis yet.
      if (lanes.length === 0) this.comparedAtMs.set(sale.saleId, stockUpdate.atMs);
      // While a lane is loaded, nothing is known of its units.
      if (lanes.length < sale.lanes || lanes.some(({ selling }) => !selling)) continue;
      const soldOut = soldOutIn(lanes);
      const published = new Set(sale.soldOut);
      if (soldOut.length !== published.size || soldOut.some((itemId) => !published.has(itemId)))
        await this.sales.publishStock(sale.saleId, soldOut, Math.min(...lanes.map(({ atMs }) => atMs)));
      this.comparedAtMs.set(sale.saleId, stockUpdate.atMs);
    }
  }
}

/** An item that expects the leftovers of an earlier session hasn't sold out yet. */
function soldOutIn(lanes: readonly LaneUpdate[]): string[] {
  const left = new Map<string, number>();
  for (const { items } of lanes)
    for (const [itemId, available, , leftoversAtMs] of items)
      left.set(itemId, leftoversAtMs ? Infinity : (left.get(itemId) ?? 0) + available);
  return [...left].filter(([, units]) => units <= 0).map(([itemId]) => itemId);
}
