import {
  accept,
  because,
  refuse,
  refuseField,
  refuseStockChange,
  saleStateAt,
  type RequestOf,
  type AttemptResult,
  type Outcome,
  type Refusal,
  type StockChangeView,
} from '@floodgate/contracts';
import { Database, RequestClient, RequestError, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { StockShortError } from '../inventory/inventory.store.js';
import { SaleStore, type SaleCopy } from '../sale/sale.store.js';
import { readRunningWaitlist } from '../sale/waitlist.js';
import { unitsMax } from '../warehouse/warehouse.js';
import { changeId, StockChangeStore, type NewStockChange, type StockChange } from './stock-change.store.js';
import { CodesShortError, StockRecorder } from './stock-recorder.js';

export type StockChanged = { replayed: boolean; change: StockChangeView };

/**
 * Time limit for holding units in Redis. After this time, Redis ignores the request, and we do not wait for the response
 * any longer.
 */
const holdTimeoutMs = 3_000;

/**
 * Changes the units of an item while it is on sale. Added units are booked in Postgres first, and then sent to Redis.
 * Units to remove are first held in Redis, by the script that also reserves units for buyers, and then booked in
 * Postgres. The id of a change is calculated from the idempotency key, so every step can be repeated.
 */
@Injectable()
export class ChangeStock {
  constructor(
    private readonly database: Database,
    private readonly sales: SaleStore,
    private readonly changes: StockChangeStore,
    private readonly recorder: StockRecorder,
    private readonly client: RequestClient,
  ) {}

  /**
   * Refusals: NOT_FOUND (also for a sale that was never approved), FORBIDDEN, INVALID_TRANSITION with `state`, INSUFFICIENT_STOCK
   * with `available`, IDEMPOTENCY_KEY_REUSED, INVALID_REQUEST, UNAVAILABLE. With `outcome` `unknown` the change may
   * have happened; a repeated request with the same key returns the result.
   */
  async change(request: RequestOf<'change-stock'>): Promise<Outcome<StockChanged>> {
    const { saleId, itemId, delta, reason, nowMs } = request;
    const accountId = request.actor.accountId;
    const [sale, item] = await Promise.all([this.sales.find(saleId), this.changes.item(saleId, itemId)]);
    if (!sale) return refuse('NOT_FOUND', 'approved-sale-not-found');
    const forbidden = refuseStockChange(request.actor, sale, delta);
    if (forbidden) return forbidden;
    if (!item) return refuse('NOT_FOUND', 'item-not-in-sale');
    const rid = changeId(saleId, itemId, item.ridSecret, accountId, request.key);
    const known = await this.changes.find(this.database, saleId, rid);
    const bound = known && known.state !== 'REFUSED' ? storedResponse(known, request) : null;
    if (bound) return bound;
    const lane = known?.lane ?? item.fullestLane;
    const wanted: NewStockChange = { saleId, rid, lane, itemId, delta, accountId, reason };
    // Redis may hold the units already, so the change is finished whatever the state of the sale is now.
    if (known?.state === 'ASKED') return this.takeBack(wanted, nowMs, true);
    const refusal = delta > 0 ? await refusalToAdd(this.database, sale, nowMs) : refusalForState(sale, nowMs);
    if (refusal) return refusal;
    // Redis has none of its units to hold.
    if (delta < 0 && item.isPulled) return refuse('INSUFFICIENT_STOCK', 'units-pulled', { available: 0 });
    return delta > 0 ? this.add(wanted, item.lanes) : this.takeBack(wanted, nowMs, false);
  }

  private async add(wanted: NewStockChange, lanes: number): Promise<Outcome<StockChanged>> {
    const [item] = await this.database.query<{ quota: number }>(
      'SELECT quota FROM sale_item WHERE sale_id = $1 AND item_id = $2',
      [wanted.saleId, wanted.itemId],
    );
    if (item!.quota + wanted.delta > unitsMax) return tooMany();
    try {
      const recorded = await this.database.transaction((tx) => this.recorder.add(tx, wanted, lanes));
      return storedResponse(recorded, wanted, false) ?? unknown();
    } catch (error) {
      return refusalForShortage(error, wanted.delta);
    }
  }

  private async takeBack(wanted: NewStockChange, nowMs: number, wasRequested: boolean): Promise<Outcome<StockChanged>> {
    const { saleId, rid, lane, itemId } = wanted;
    const requested = await this.changes.request(wanted);
    // A parallel request with this key was faster, and either had another body or is finished.
    if (requested.delta !== wanted.delta || requested.state !== 'ASKED')
      return storedResponse(requested, wanted) ?? unknown();
    const result = await this.hold(wanted, nowMs);
    if (result.word === 'reserved' || result.word === 'replayed') {
      const takeBack = {
        rid,
        itemId,
        quantity: -wanted.delta,
        number: result.number ?? 1,
        reservedAtMs: result.reservedAtMs ?? nowMs,
      };
      const recorded = await this.database.transaction((tx) => this.recorder.takeBack(tx, saleId, lane, takeBack));
      return storedResponse(recorded, wanted, false) ?? unknown();
    }
    if (result.word === 'key-reused') return reused();
    // Redis was down or slow, and an earlier request may have held the units.
    if (result.word === 'outcome-unknown' || (result.word === 'unavailable' && wasRequested)) return unknown();
    await this.changes.refuse(saleId, rid);
    return refusalOf(result);
  }

  private async hold({ saleId, lane, rid, itemId, delta }: NewStockChange, nowMs: number): Promise<AttemptResult> {
    try {
      const request = { saleId, lane, rid, itemId, quantity: -delta, deadlineAtMs: nowMs + holdTimeoutMs };
      return (await this.client.request('hold-take-back', request, { timeoutMs: holdTimeoutMs })).result;
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      return { word: error.outcome === 'unknown' ? 'outcome-unknown' : 'unavailable' };
    }
  }
}

/** Units can be added for as long as anyone can get them. */
export async function refusalToAdd(
  from: Database | Transaction,
  sale: SaleCopy,
  nowMs: number,
): Promise<Refusal | null> {
  const refusal = refusalForState(sale, nowMs);
  return refusal && (await readRunningWaitlist(from, sale.saleId)) ? null : refusal;
}

function refusalForState(sale: SaleCopy, nowMs: number): Refusal | null {
  const state = stateOf(sale, nowMs);
  if (state === 'ARMED' || state === 'OPEN' || state === 'PAUSED') return null;
  return refuse('INVALID_TRANSITION', 'stock-not-changeable', { state });
}

/** Rethrows any error other than a shortage of inventory or codes. */
export function refusalForShortage(error: unknown, delta: number): Refusal {
  if (!(error instanceof StockShortError || error instanceof CodesShortError)) throw error;
  const { missing } = error instanceof StockShortError ? error.short[0]! : error;
  return refuse('INSUFFICIENT_STOCK', error.why, { available: Math.max(0, delta - missing) });
}

/** The response that is stored for the idempotency key; null while the outcome is unknown. */
function storedResponse(
  row: StockChange,
  wanted: { delta: number; reason: string },
  replayed = true,
): Outcome<StockChanged> | null {
  if (row.delta !== wanted.delta || row.reason !== wanted.reason) return reused();
  if (row.answer) return accept({ replayed, change: row.answer });
  return row.state === 'REJECTED' ? refuse('INSUFFICIENT_STOCK', 'units-were-not-free') : null;
}

function refusalOf(result: AttemptResult): Refusal {
  switch (result.word) {
    case 'sold-out':
      return refuse('INSUFFICIENT_STOCK', 'units-not-free', { available: result.remaining ?? 0 });
    case 'ended':
      return refuse('INVALID_TRANSITION', 'sale-over', { state: 'ENDED' });
    case 'item-not-found':
      return refuse('NOT_FOUND', 'item-not-in-sale');
    default:
      return refuse('UNAVAILABLE', 'stock-change-unavailable', { outcome: 'not-done' });
  }
}

/** The state that operators see. A loaded lane sells, even before promotion has learned that the sale is armed. */
function stateOf(sale: SaleCopy, nowMs: number): string {
  return saleStateAt({ ...sale, state: sale.state === 'APPROVED' && sale.armed ? 'ARMED' : sale.state }, nowMs);
}

const reused = (): Refusal => refuse('IDEMPOTENCY_KEY_REUSED', 'key-has-other-change');
const unknown = (): Refusal => refuse('UNAVAILABLE', 'stock-change-outcome-unknown', { outcome: 'unknown' });
const tooMany = (): Refusal => refuseField('/delta', because('quota-too-large', { max: unitsMax }));
