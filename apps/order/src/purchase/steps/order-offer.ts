import {
  priceOf,
  type ChargeAmounts,
  type ChargeTerms,
  type ItemQuantity,
  type PricedUnits,
  type Reservation,
  type ShopTerms,
} from '@floodgate/contracts';
import type { LaneItem, LaneStock } from '../../stock/ledger/lane-stock.js';
import { priceAt, termsAt, timesOfPrices } from '../../stock/offer/offer-history.js';
import type { SaleCopy } from '../../stock/sale/sale.store.js';
import type { OrderRow } from '../order/order-row.js';

/** The offer that a buyer has accepted before the units were reserved. */
export interface Agreement {
  offeredAtMs: number;
  pricedAtMs: number;
  /** The items take their names from this time instead, because the buyer was told of a new one. */
  namedAtMs?: number | null;
  /** Absent: the terms that applied at `offeredAtMs`. */
  terms?: ShopTerms | null;
}

/** How the order of a queue entry differs from a direct one. */
export interface QueueWin {
  /** Added to the payment window. */
  extraWindowMs: number;
  /** The items that a partial cart did not get, or null. */
  soldOut: ItemQuantity[] | null;
}

/** Without `agreement`, the buyer has accepted the offer by reserving. */
export interface AgreedReservation extends Reservation {
  agreement?: Agreement | undefined;
  /** The dispatcher made it for an entry, so its buyer may not be watching. */
  queueWin?: QueueWin;
}

type Agreed = Pick<AgreedReservation, 'agreement' | 'maxTotal'>;

/** Of a buyer who has entered a raffle at this time, and has accepted this total. */
export const agreementAt = (time: Date, maxTotal: number | null): Agreed => ({
  agreement: { offeredAtMs: time.getTime(), pricedAtMs: time.getTime() },
  maxTotal: maxTotal ?? undefined,
});

/** Of an order that a new one continues: after a late payment, or after a pickup at which units were missing. */
export const agreementOf = ({ offeredAt, pricedAt, namedAt, reservedAt, terms, amount }: OrderRow): Agreed => ({
  agreement: {
    offeredAtMs: (offeredAt ?? reservedAt).getTime(),
    pricedAtMs: (pricedAt ?? reservedAt).getTime(),
    namedAtMs: namedAt && namedAt.getTime(),
    terms,
  },
  maxTotal: amount,
});

type OfferFields = Pick<OrderRow, 'amount' | 'offeredAt' | 'pricedAt' | 'namedAt' | 'terms'> & ChargeAmounts;

interface LockedSale {
  sale: SaleCopy;
  stock: LaneStock;
  nowMs: number;
}

/** What it takes to price an order, with or without locks. */
interface Prices {
  sale: ChargeTerms;
  stock: {
    find(lane: number, itemId: string): (Pick<LaneItem, 'price' | 'priceHistory'> & { kind: string }) | undefined;
  };
  nowMs: number;
}

/** What a waiting buyer would pay for an order placed at `reservedAtMs`, with one line per item. */
export function quoteOf(
  prices: Prices,
  { items, maxTotal, pricedAtMs }: { items: readonly ItemQuantity[]; maxTotal: number | null; pricedAtMs: number },
  reservedAtMs: number,
): { lines: PricedUnits[]; total: number } {
  const { lines } = pricesOf(prices, 0, {
    items: [...items],
    reservedAtMs,
    ...agreementAt(new Date(pricedAtMs), maxTotal),
  });
  return { lines, total: priceOf(prices.sale, lines).amount };
}

/** What a new order takes from the offer that its buyer has accepted. */
export function offerFieldsOf(work: LockedSale, lane: number, reservation: AgreedReservation): OfferFields {
  const { accountId, agreement, reservedAtMs } = reservation;
  const offeredAtMs = agreement?.offeredAtMs ?? reservedAtMs;
  const { lines, pricedAt } = pricesOf(work, lane, reservation);
  const terms = agreement?.terms === undefined ? termsAt(work.sale.termsHistory, offeredAtMs) : agreement.terms;
  return {
    ...priceOf(work.sale, lines),
    offeredAt: offeredAtMs === reservedAtMs ? null : new Date(offeredAtMs),
    pricedAt,
    namedAt: agreement?.namedAtMs ? new Date(agreement.namedAtMs) : null,
    // The buyers of a sales partner have not seen the shop's terms.
    terms: accountId.startsWith('partner:') ? null : terms,
  };
}

/**
 * A buyer who has waited keeps the agreed prices, unless the present ones make the order cheaper. Whole amounts are compared, because a
 * lower price can lose the free shipping.
 */
function pricesOf(
  work: Prices,
  lane: number,
  { items, agreement, maxTotal = Infinity, reservedAtMs }: Agreed & Pick<Reservation, 'items' | 'reservedAtMs'>,
): { lines: PricedUnits[]; pricedAt: Date | null } {
  const linesAt = (atMs: number): PricedUnits[] =>
    items.map(({ itemId, quantity }) => {
      const item = work.stock.find(lane, itemId) ?? unknownItem;
      return { kind: item.kind, price: priceAt(item, atMs, work.nowMs), quantity };
    });
  const present = linesAt(reservedAtMs);
  const wasRepriced = ({ itemId }: ItemQuantity): boolean => {
    const item = work.stock.find(lane, itemId);
    return item?.priceHistory?.some(({ price }) => price !== item.price) ?? false;
  };
  if (!agreement || !items.some(wasRepriced)) return { lines: present, pricedAt: null };
  const totalAt = (atMs: number): number => priceOf(work.sale, linesAt(atMs)).amount;
  const histories = items.map(({ itemId }) => work.stock.find(lane, itemId)?.priceHistory ?? null);
  // A change from before the click can arrive after it. The buyer has then accepted the prices that it replaces.
  const agreedAtMs =
    timesOfPrices(histories, agreement.pricedAtMs).find((atMs) => totalAt(atMs) <= maxTotal) ?? agreement.pricedAtMs;
  const agreed = linesAt(agreedAtMs);
  const isUnchanged = agreed.every(({ price }, at) => price === present[at]!.price);
  return isUnchanged || totalAt(reservedAtMs) < totalAt(agreedAtMs)
    ? { lines: present, pricedAt: null }
    : { lines: agreed, pricedAt: new Date(agreedAtMs) };
}

/** It costs nothing, because a reservation of an item that the sale does not have is always refused. */
const unknownItem = { kind: 'unknown', price: 0, priceHistory: null };
