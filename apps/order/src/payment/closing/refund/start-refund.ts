import {
  because,
  keptOf,
  moneyText,
  owedGoods,
  refuse,
  refuseField,
  type RequestOf,
  type Cause,
  type ItemQuantity,
  type Money,
  type OrderLineView,
  type Refusal,
  type View,
} from '@floodgate/contracts';
import { refundIdOf } from '@floodgate/payment-providers';
import type { Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { DropUnits } from '../../../purchase/ending/drop-units.js';
import { readPayingPayments, type PayingPayment } from '../../../purchase/money/paying-payment.js';
import { goodsWithShop } from '../../../purchase/order/goods-with-shop.js';
import { isLive, type Move } from '../../../purchase/order/order-lines.js';
import { readOrderLinesOf } from '../../../purchase/order/order-lines.store.js';
import type { OrderRow } from '../../../purchase/order/order-row.js';
import { publicState } from '../../../purchase/order/order-transitions.js';
import { quantityOf } from '../../../purchase/order/refunded-units.js';
import type { FoundOrder } from '../../../purchase/staff/staff-orders.js';
import { hasOpenDispute } from '../../money-records/dispute.store.js';
import { RefundStore, type RefundedPart } from '../../money-records/refund.store.js';
import { PaymentProviders } from '../../provider/payment-providers.js';
import { readRefundBasis, type StoredRefundBasis } from './refund-basis.js';
import { itemsShare, shippingShare, type RefundBasis } from './refund-shares.js';

type RefundRequest = Pick<
  RequestOf<'refund-order'>,
  'units' | 'amount' | 'items' | 'itemUnits' | 'shipping' | 'reason'
>;
type UnitsChoice = 'sell' | 'missing';

/** What a refund has started. */
export interface StartedRefund {
  refund: View.RefundedOrderView;
  /** What it changes, for the audit log. */
  after: Record<string, unknown>;
  /** Of a refund of a part. Null: the whole order is refunded, or no money goes back. */
  refundId: string | null;
}

/** Starts refunds of paid orders. The refund worker returns the money. Call each method under the lane's lock. */
@Injectable()
export class StartRefund {
  constructor(
    private readonly refunds: RefundStore,
    private readonly providers: PaymentProviders,
    private readonly units: DropUnits,
  ) {}

  /**
   * Returns a part of the money, or with `units` all that is left.
   * Refusals: INVALID_REQUEST, and INVALID_TRANSITION with `state`, or with `rest` if less money is left.
   */
  async start(tx: Transaction, found: FoundOrder, request: RefundRequest): Promise<StartedRefund | Refusal> {
    const { order } = found;
    if (!isLive(order)) return notPaid(order);
    if (request.units) return this.startWhole(tx, found, request.units);
    const part = await this.partOf(tx, order, request);
    return 'ok' in part ? part : this.startPart(tx, found, part, { units: request.itemUnits, reason: request.reason });
  }

  /**
   * Returns a part of the money of a paid order, which may be 0, and frees or writes off the items that the part names. The
   * order ends when no money is left, unless the part names items or the shipping fee, and the order has other items.
   */
  async startPart(
    tx: Transaction,
    found: FoundOrder,
    part: RefundedPart,
    { units, reason }: { units?: UnitsChoice | undefined; reason: string },
  ): Promise<StartedRefund | Refusal> {
    const { order } = found;
    if (part.amount > 0 && (await hasOpenDispute(tx, order))) return disputed(order);
    const { lines, moves } = await readOrderLinesOf(tx, order);
    const items = part.items ?? [];
    if (restocksNow(units, moves) && hasGoodsOut(lines.filter(({ itemId, owed }) => quantityOf(items, itemId) > owed)))
      return shipped('units-shipped');
    const payment = await paymentOf(tx, order);
    const rest = payment ? keptOf(payment) : 0;
    const refund = refundView(order, lines, part.amount, rest);
    const refusal = part.amount > 0 ? this.errorOf(order.state, refund.amount, rest, payment) : null;
    if (refusal) return refusal;
    const isPlainAmount = part.items === null && part.shipping === undefined;
    const isLast = part.amount === rest && (isPlainAmount || !leavesUnits(lines, items));
    const refundId =
      part.amount > 0
        ? refundIdOf(await this.refunds.requestPart(tx, payment!.paymentId, { ...part, isLast }, reason))
        : null;
    const areMissing = units === 'missing';
    // A shop reports only refunds of money, so the choice of staff is final for free goods.
    const areBackInShop = units === 'sell' && part.amount === 0;
    const move = { items, cause: 'refund', causeId: refundId } as const;
    const refunded = await this.units.refund(tx, order.rid, { ...move, areMissing, areBackInShop });
    const fates = items.length > 0 ? refunded : {};
    if (!isLast) {
      const shipping = part.shipping === undefined ? undefined : true;
      const after = { state: order.state, amount: moneyText(refund.amount), items: part.items, shipping, ...fates };
      return { refund: { ...refund, ...fates }, after, refundId };
    }
    await this.end(tx, found);
    const isWrittenOff = items.length > 0 ? refunded.writtenOff.length > 0 : hasGoodsOut(lines);
    const ending = { units: isWrittenOff ? ('missing' as const) : ('sell' as const), ...fates };
    return { refund: { ...refund, ...ending }, after: { state: 'REFUNDING', ...ending }, refundId };
  }

  /** Refunds the {@link owedPartOf} a locked order of a withdrawn sale. Returns its goods, and the id of the refund if money goes back. */
  async ofOwedGoods(
    tx: Transaction,
    order: OrderRow,
  ): Promise<{ refundId: string | null; items: readonly ItemQuantity[] }> {
    const basis = await readRefundBasis(tx, order);
    const part = owedPartOf(basis);
    const items = part?.items ?? [];
    if (!part) return { refundId: null, items };
    if (!basis.payment || part.amount === 0) {
      await this.units.refund(tx, order.rid, { items, cause: 'withdrawal' });
      return { refundId: null, items };
    }
    const key = await this.refunds.requestPart(
      tx,
      basis.payment.paymentId,
      { ...part, isLast: false },
      'sale-withdrawn',
    );
    const refundId = refundIdOf(key);
    await this.units.refund(tx, order.rid, { items, cause: 'refund', causeId: refundId });
    return { refundId, items };
  }

  /** The units stay sold until the money is back. */
  private async startWhole(tx: Transaction, found: FoundOrder, units: UnitsChoice): Promise<StartedRefund | Refusal> {
    const { order } = found;
    if (await hasOpenDispute(tx, order)) return disputed(order);
    const { lines, moves } = await readOrderLinesOf(tx, order);
    if (restocksNow(units, moves) && hasGoodsOut(lines)) return shipped('order-shipped');
    const payment = await paymentOf(tx, order);
    const rest = payment ? keptOf(payment) : 0;
    if (units === 'missing') await this.units.dropAll(tx, order.rid);
    else if (order.amount === 0) await this.units.takeBackFromShop(tx, order.rid);
    await this.end(tx, found);
    const refund = { ...refundView(order, lines, rest, rest), units };
    return { refund, after: { state: 'REFUNDING', units }, refundId: null };
  }

  private async end(tx: Transaction, { order, sale }: FoundOrder): Promise<void> {
    await this.units.ending.begin(tx, order.saleId, [order.rid], 'refunded-by-staff', sale.state === 'WITHDRAWN');
  }

  /** The amount that staff want to return. For items and shipping, what the buyer has paid for them. */
  private async partOf(
    tx: Transaction,
    order: OrderRow,
    { amount, items = [], shipping = false }: RefundRequest,
  ): Promise<RefundedPart | Refusal> {
    if (amount)
      return amount.currency === order.currency
        ? { amount: amount.amount, items: null }
        : refuseField('/amount/currency', because('refund-currency-differs', { currency: order.currency }));
    const part = sharesOf(await readRefundBasis(tx, order), items, shipping);
    const isEmpty = !('ok' in part) && part.amount === 0 && part.items === null;
    return isEmpty ? refuseField('', 'shipping-was-free') : part;
  }

  private errorOf(
    state: string,
    { amount, currency }: Money,
    rest: number,
    payment: PayingPayment | undefined,
  ): Refusal | null {
    if (amount > rest) {
      const left = { amount: rest, currency };
      const cause = because('refund-too-large', { rest: left });
      return refuse('INVALID_TRANSITION', cause, { state, rest: left });
    }
    const { provider } = payment!;
    const step = this.providers.find(provider)?.amounts(currency)?.step ?? 1;
    if (amount % step === 0) return null;
    const cause = because('refund-not-in-steps', { provider, step: { amount: step, currency } });
    return refuseField('/amount/amount', cause);
  }
}

/**
 * What a withdrawn sale refunds of an order whose buyer keeps something: the goods that it still owes, and the shipping fee if no goods
 * have left. Null if it owes neither.
 */
export function owedPartOf(basis: StoredRefundBasis): RefundedPart | null {
  const { order, payment, lines, earlier } = basis;
  const items = owedGoods(lines);
  const isFeeUnused = Boolean(order.shipping?.amount) && !hasGoodsOut(lines);
  if (items.length === 0 && !isFeeUnused) return null;
  const part = sharesOf(basis, items, isFeeUnused && !earlier.hasShipping);
  if ('ok' in part) throw new Error(part.detail);
  const amount = Math.min(part.amount, payment ? keptOf(payment) : 0);
  return { ...part, amount, shipping: part.shipping && Math.min(part.shipping, amount) };
}

/** What the buyer has paid for these units, and for shipping if `withFee`. */
function sharesOf(basis: RefundBasis, items: readonly ItemQuantity[], withFee: boolean): RefundedPart | Refusal {
  const forItems = itemsShare(basis, items);
  if (typeof forItems !== 'number') return forItems;
  const part = { amount: forItems, items: items.length > 0 ? items : null };
  if (!withFee) return part;
  const shipping = shippingShare(basis);
  return typeof shipping === 'number' ? { ...part, amount: forItems + shipping, shipping } : shipping;
}

const paymentOf = async (tx: Transaction, order: OrderRow): Promise<PayingPayment | undefined> =>
  (await readPayingPayments(tx, [order])).get(order.rid);

/** For goods that a shop delivers, `sell` leaves the decision to the shop's report of the refund, unless the goods were free. */
const restocksNow = (units: UnitsChoice | undefined, moves: readonly Move[]): boolean =>
  units === 'sell' && goodsWithShop(moves).length === 0;

const hasGoodsOut = (lines: readonly OrderLineView[]): boolean =>
  lines.some(({ kind, out }) => kind === 'goods' && out > 0);

/** Whether the buyer has or gets other units than these. */
const leavesUnits = (lines: readonly OrderLineView[], items: readonly ItemQuantity[]): boolean =>
  lines.some(
    ({ itemId, ordered, dropped, refunded = 0 }) => ordered - Math.max(dropped, refunded) > quantityOf(items, itemId),
  );

/** `redeemed` tells staff that the buyer has used vouchers of the order. */
function refundView(
  { rid, currency }: OrderRow,
  lines: readonly OrderLineView[],
  amount: number,
  rest: number,
): View.RefundedOrderView {
  const redeemed = lines.reduce((sum, line) => sum + (line.redeemed ?? 0), 0);
  return {
    orderId: rid,
    amount: { amount, currency },
    left: { amount: rest - amount, currency },
    ...(redeemed > 0 ? { redeemed } : {}),
  };
}

const disputed = ({ state }: OrderRow): Refusal => refuse('INVALID_TRANSITION', 'payment-disputed', { state });
const shipped = (cause: Cause): Refusal => refuse('INVALID_TRANSITION', cause, { state: 'SHIPPED' });

function notPaid({ state, payBy }: OrderRow): Refusal {
  if (state === 'REFUNDING') return refuse('INVALID_TRANSITION', 'refund-under-way', { state });
  const cause = state === 'CLOSED' ? 'order-closed' : 'unpaid-order-not-refundable';
  return refuse('INVALID_TRANSITION', cause, { state: publicState(state, payBy) });
}
