import { priceOf, type ChargeAmounts, type PricedUnits, type Reservation, type ShopTerms } from '@floodgate/contracts';
import type { LaneStock } from '../../stock/ledger/lane-stock.js';
import { priceAt, termsAt } from '../../stock/offer/offer-history.js';
import type { SaleCopy } from '../../stock/sale/sale.store.js';
import type { OrderRow } from '../order/order-row.js';

/** The offer that a buyer has accepted before the units were reserved. */
export interface Agreement {
  offeredAtMs: number;
  pricedAtMs: number;
  /** Absent: the terms that applied at `offeredAtMs`. */
  terms?: ShopTerms | null;
}

/** Without `agreement`, the buyer has accepted the offer by reserving. */
export interface AgreedReservation extends Reservation {
  agreement?: Agreement | undefined;
}

/** Of a buyer who has joined a waitlist or entered a raffle at this time. */
export const agreementAt = (time: Date): Agreement => ({ offeredAtMs: time.getTime(), pricedAtMs: time.getTime() });

/** Of an order that a new one continues: after a late payment, or after a pickup at which units were missing. */
export const agreementOf = ({ offeredAt, pricedAt, reservedAt, terms }: OrderRow): Agreement => ({
  offeredAtMs: (offeredAt ?? reservedAt).getTime(),
  pricedAtMs: (pricedAt ?? reservedAt).getTime(),
  terms,
});

type OfferFields = Pick<OrderRow, 'amount' | 'offeredAt' | 'pricedAt' | 'terms'> & ChargeAmounts;

interface LockedSale {
  sale: SaleCopy;
  stock: LaneStock;
  nowMs: number;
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
    // The buyers of a sales partner have not seen the shop's terms.
    terms: accountId.startsWith('partner:') ? null : terms,
  };
}

/**
 * A buyer who has waited keeps the agreed prices, unless the present ones make the order cheaper. Whole amounts are compared, because a
 * lower price can lose the free shipping.
 */
function pricesOf(
  work: LockedSale,
  lane: number,
  { items, agreement, reservedAtMs }: AgreedReservation,
): { lines: PricedUnits[]; pricedAt: Date | null } {
  const linesAt = (atMs: number): PricedUnits[] =>
    items.map(({ itemId, quantity }) => {
      const item = work.stock.find(lane, itemId) ?? unknownItem;
      return { kind: item.kind, price: priceAt(item, atMs, work.nowMs), quantity };
    });
  const present = linesAt(reservedAtMs);
  if (!agreement) return { lines: present, pricedAt: null };
  const agreed = linesAt(agreement.pricedAtMs);
  const isUnchanged = agreed.every(({ price }, at) => price === present[at]!.price);
  const isCheaperNow = priceOf(work.sale, present).amount < priceOf(work.sale, agreed).amount;
  return isUnchanged || isCheaperNow
    ? { lines: present, pricedAt: null }
    : { lines: agreed, pricedAt: new Date(agreement.pricedAtMs) };
}

/** It costs nothing, because a reservation of an item that the sale does not have is always refused. */
const unknownItem = { kind: 'unknown', price: 0, priceHistory: null };
