import { Injectable } from '@nestjs/common';
import type { MessageBody, OrderCounts, OrderEvent } from '@floodgate/contracts';
import { isRefusal, Services } from '../services.js';

/** A count reads all orders of the sale, so the next one waits this many times as long as the last one took. */
const pausePerCount = 100;
const pauseMinMs = 1_000;
/** A count also takes long if it only waits for a service that restarts. */
const pauseMaxMs = 60_000;
/** The sums are counted again when no order has changed for a second, or after this time. */
const quietMs = 1_000;
const driftMaxMs = 60_000;
/** The sums of a sale are kept this long after the last look. */
const keptMs = 60_000;
const countTimeoutMs = 10_000;

interface Totals {
  /** Null before the first response. */
  counts: OrderCounts | null;
  /** By the clock of Postgres. Older changes are in the counts. */
  asOfMs: number;
  /** Changes that came while the orders were counted. */
  meanwhile: OrderEvent[] | null;
  counting: Promise<void> | null;
  nextMs: number;
  /** When the first and the last event since the last count came; null: the counts are exact. */
  changed: { firstMs: number; lastMs: number } | null;
  lookedMs: number;
}

/**
 * How many orders the watched sales have. Postgres counts them once. From then on, the events about orders change the
 * sums. An event may get lost, or cross a count; so Postgres counts again when it is quiet.
 */
@Injectable()
export class OrderTotals {
  /** Monotonic milliseconds. */
  now: () => number = () => performance.now();
  private readonly sales = new Map<string, Totals>();

  constructor(private readonly services: Services) {}

  /** Null until Postgres has counted. */
  of(saleId: string): OrderCounts | null {
    const totals = this.totalsOf(saleId);
    totals.lookedMs = this.now();
    if (this.isDue(totals)) void this.count(saleId, totals);
    return totals.counts;
  }

  /** Waits until the orders were counted, if they must be. */
  async ready(saleId: string): Promise<void> {
    this.of(saleId);
    await this.totalsOf(saleId).counting;
  }

  hear({ saleId, orders }: Pick<MessageBody<'order.created'>, 'saleId' | 'orders'>): void {
    const totals = this.sales.get(saleId);
    if (!totals) return;
    totals.changed = { firstMs: totals.changed?.firstMs ?? this.now(), lastMs: this.now() };
    totals.meanwhile?.push(...orders);
    if (totals.counts) for (const order of orders) apply(totals.counts, order, totals.asOfMs);
  }

  /** Drops the sums that nobody has read for a while. */
  forgetUnread(): void {
    for (const [saleId, { lookedMs }] of this.sales) if (this.now() - lookedMs > keptMs) this.sales.delete(saleId);
  }

  private totalsOf(saleId: string): Totals {
    let totals = this.sales.get(saleId);
    if (!totals) {
      totals = {
        counts: null,
        asOfMs: 0,
        meanwhile: null,
        counting: null,
        nextMs: -Infinity,
        changed: null,
        lookedMs: this.now(),
      };
      this.sales.set(saleId, totals);
    }
    return totals;
  }

  private isDue({ counts, counting, nextMs, changed }: Totals): boolean {
    const nowMs = this.now();
    if (counting || nowMs < nextMs) return false;
    if (!counts) return true;
    return changed !== null && (nowMs - changed.lastMs >= quietMs || nowMs - changed.firstMs >= driftMaxMs);
  }

  private count(saleId: string, totals: Totals): Promise<void> {
    totals.meanwhile = [];
    totals.counting = this.request(saleId, totals).finally(() => {
      totals.counting = null;
      totals.meanwhile = null;
    });
    return totals.counting;
  }

  private async request(saleId: string, totals: Totals): Promise<void> {
    const { changed } = totals;
    totals.changed = null;
    const startedMs = this.now();
    const response = await this.services.request('count-orders', { saleId }, countTimeoutMs);
    const tookMs = this.now() - startedMs;
    if (isRefusal(response)) {
      // Operators need the figures most after an outage, so the pause is only as long as the wait was.
      totals.nextMs = this.now() + Math.max(pauseMinMs, tookMs);
      totals.changed ??= changed;
      return;
    }
    totals.nextMs = this.now() + Math.min(pauseMaxMs, Math.max(pauseMinMs, tookMs * pausePerCount));
    const { asOfMs, ...counts } = response.value;
    for (const order of totals.meanwhile ?? []) apply(counts, order, asOfMs);
    Object.assign(totals, { counts, asOfMs });
  }
}

/** Changes the sums by an event about an order, unless they contain it. */
function apply(counts: OrderCounts, { state, updatedAtMs, payByMs, paidAtMs, amount }: OrderEvent, asOfMs: number) {
  if (updatedAtMs <= asOfMs) return;
  if (state === 'ORDERED') add(counts, { reserved: 1, ordered: 1, open: 1 });
  else if (state === 'PAID') add(counts, { open: -1, paid: 1, amount });
  else if (state === 'RELEASED' && paidAtMs !== undefined) add(counts, { paid: -1, released: 1, amount: -amount });
  // Without a time limit for the payment, there was no order to pay: the reservation was refused.
  else if (state === 'RELEASED')
    add(counts, payByMs === null ? { reserved: 1, released: 1 } : { open: -1, released: 1 });
}

function add(counts: OrderCounts, changes: Partial<OrderCounts>): void {
  for (const [name, by] of Object.entries(changes) as [keyof OrderCounts, number][])
    counts[name] = Math.max(0, counts[name] + by);
}
