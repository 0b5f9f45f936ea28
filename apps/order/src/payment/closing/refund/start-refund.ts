import {
  moneyText,
  owedGoods,
  refuse,
  refuseField,
  type Ask,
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
import { moneyOfOrders, type OrderMoney } from '../../../purchase/money/order-money.js';
import { moneyLeft, paidFor } from '../../../purchase/money/payment-money.js';
import { addMoves, readLinesOf } from '../../../purchase/order/lines.store.js';
import { publicState } from '../../../purchase/order/order.transitions.js';
import type { FoundOrder } from '../../../purchase/staff/staff-orders.js';
import { OrderListStore } from '../../../purchase/view/order-list.store.js';
import { orderView } from '../../../purchase/view/order.views.js';
import { RefundStore, type RefundedPart } from '../../books/refund.store.js';
import { PaymentProviders } from '../../provider/payment-providers.js';

type Wish = Pick<Ask<'refund-order'>, 'units' | 'amount' | 'items' | 'reason'>;
/** What a refund has started. `after`: what it changes, for the audit log. */
export interface StartedRefund {
  refund: View.RefundedOrderView;
  after: Record<string, unknown>;
}

/** Starts refunds of paid orders. The refund worker returns the money. */
@Injectable()
export class StartRefund {
  constructor(
    private readonly refunds: RefundStore,
    private readonly lists: OrderListStore,
    private readonly providers: PaymentProviders,
    private readonly units: DropUnits,
  ) {}

  /**
   * Returns a part of the money, or all that is left. The order ends when no money is left, unless the refund
   * names items and the order has others. Call it under the lane's lock.
   * Refusals: INVALID_REQUEST, and INVALID_TRANSITION with `state`, or with `rest` if less money is left.
   */
  async start(tx: Transaction, { order, sale }: FoundOrder, wish: Wish): Promise<StartedRefund | Refusal> {
    const { saleId, rid, currency, state } = order;
    if (state !== 'PAID' && state !== 'FULFILLED') return notPaid(order);
    const { lines } = await readLinesOf(tx, order);
    const hasLeft = lines.some(({ kind, out }) => kind === 'goods' && out > 0);
    if (wish.units === 'sell' && hasLeft)
      return refuse(
        'INVALID_TRANSITION',
        'This order is shipped or handed over, so its units cannot be sold again. Refund it with `units: missing`. Units that come back can be added as stock.',
        { state: 'SHIPPED' },
      );
    const payment = (await moneyOfOrders(tx, [order])).get(rid);
    const rest = payment ? moneyLeft(payment) : 0;
    const part = wish.units === undefined ? await this.partOf(tx, order, wish, payment) : null;
    if (part && 'ok' in part) return part;
    const amount = part?.amount ?? rest;
    const refund = {
      orderId: rid,
      amount: { amount, currency },
      left: { amount: rest - amount, currency },
      ...usedOf(lines),
    };
    if (part) {
      const refusal = this.faultOf(state, refund.amount, rest, payment);
      if (refusal) return refusal;
      const isLast = amount === rest && !(part.items && leavesUnits(lines, part.items));
      const key = await this.refunds.requestPart(tx, payment!.paymentId, { ...part, isLast }, wish.reason);
      // The vouchers of the last refund come back with their codes when the order ends.
      const isVoucher = ({ itemId }: ItemQuantity) => lines.some((l) => l.itemId === itemId && l.kind === 'voucher');
      const dropped = (part.items ?? []).filter((item) => !isLast || !isVoucher(item));
      await this.units.drop(tx, order, dropped, { cause: 'refund', causeId: refundIdOf(key) });
      if (!isLast) return { refund, after: { state, amount: moneyText(refund.amount), items: part.items } };
    }
    if (wish.units === 'missing') {
      const items = lines.flatMap(({ itemId, ordered, dropped }) =>
        ordered > dropped ? [{ itemId, quantity: ordered - dropped }] : [],
      );
      await addMoves(tx, saleId, [{ rid, kind: 'dropped', cause: 'missing', items }]);
    }
    await this.units.ending.begin(tx, saleId, [rid], 'refunded-by-staff', sale.state === 'WITHDRAWN');
    const { units = hasLeft ? 'missing' : 'sell' } = wish;
    return { refund: { ...refund, units }, after: { state: 'REFUNDING', units } };
  }

  /** Refunds the goods that a locked order of a withdrawn sale still owes. Its buyer keeps the rest. */
  async ofOwedGoods(tx: Transaction, order: FoundOrder['order']): Promise<void> {
    const items = owedGoods((await readLinesOf(tx, order)).lines);
    if (items.length === 0) return;
    const payment = (await moneyOfOrders(tx, [order])).get(order.rid);
    const part = await this.partOf(tx, order, { items, reason: 'sale-withdrawn' }, payment);
    if ('ok' in part) throw new Error(part.detail);
    const rest = payment ? moneyLeft(payment) : 0;
    if (!payment || part.amount === 0 || rest === 0) return this.units.drop(tx, order, items, { cause: 'withdrawal' });
    // Parts must stay below the price, so the part that reaches it returns all that is left.
    const amount = payment.parts + part.amount >= payment.amount ? rest : Math.min(part.amount, rest);
    const key = await this.refunds.requestPart(
      tx,
      payment.paymentId,
      { amount, items, isLast: false },
      'sale-withdrawn',
    );
    await this.units.drop(tx, order, items, { cause: 'refund', causeId: refundIdOf(key) });
  }

  /** The amount that staff want to return. For items, what the buyer has paid for them. */
  private async partOf(
    tx: Transaction,
    order: FoundOrder['order'],
    { amount, items }: Wish,
    payment: OrderMoney | undefined,
  ): Promise<RefundedPart | Refusal> {
    if (amount)
      return amount.currency === order.currency
        ? { amount: amount.amount, items: null }
        : refuseField('/amount/currency', `must be ${order.currency}`, `This order was paid in ${order.currency}.`);
    const ordered = orderView(order, await this.lists.itemFacts([order], tx)).items;
    const earlier = await this.refunds.itemsOf(tx, order);
    let sum = 0;
    for (const [index, { itemId, quantity }] of items!.entries()) {
      const item = ordered.find((one) => one.itemId === itemId);
      const at = `/items/${index}/itemId`;
      if (!item) return refuseField(at, 'is not in this order', `The order has no item ${itemId}.`);
      if (items!.findIndex((one) => one.itemId === itemId) < index)
        return refuseField(at, 'is listed twice', `The item ${itemId} is listed twice.`);
      const left = item.quantity - unitsOf(earlier, itemId);
      if (quantity > left) {
        const detail = `The order has ${left} of ${itemId} that ${left === 1 ? 'is' : 'are'} not refunded.`;
        const state = publicState(order.state, order.payBy);
        return refuse('INVALID_TRANSITION', detail, { state, itemId, remaining: left });
      }
      sum += quantity * item.price.amount;
    }
    if (!payment) return { amount: sum, items: items! };
    // The last units get the cents that rounding has left.
    const before = ordered.reduce((all, { itemId, price }) => all + unitsOf(earlier, itemId) * price.amount, 0);
    const share = paidFor(before + sum, order.amount, payment) - paidFor(before, order.amount, payment);
    return { amount: share, items: items! };
  }

  private faultOf(
    state: string,
    { amount, currency }: Money,
    rest: number,
    payment: OrderMoney | undefined,
  ): Refusal | null {
    if (amount > rest) {
      const left = { amount: rest, currency };
      const detail = `Only ${moneyText(left)} of this order can still be refunded.`;
      return refuse('INVALID_TRANSITION', detail, { state, rest: left });
    }
    if (amount === 0) return refuseField('', 'must be worth something', 'These items cost nothing.');
    const { provider, parts, amount: price } = payment!;
    // The books of a payment end at its price, also if a shop has taken more.
    if (amount < rest && parts + amount >= price)
      return refuseField(
        '/amount/amount',
        'must stay below the price',
        'Parts must stay below the price. Refund the whole order instead.',
      );
    const step = this.providers.find(provider)?.amounts(currency)?.step ?? 1;
    if (amount % step === 0) return null;
    const detail = `${provider} returns only multiples of ${moneyText({ amount: step, currency })}.`;
    return refuseField('/amount/amount', `must be a multiple of ${step}`, detail);
  }
}

const unitsOf = (items: readonly ItemQuantity[], itemId: string): number =>
  items.reduce((sum, item) => sum + (item.itemId === itemId ? item.quantity : 0), 0);

/** Whether the buyer has or gets other units than these. */
const leavesUnits = (lines: readonly OrderLineView[], items: readonly ItemQuantity[]): boolean =>
  lines.some(
    ({ itemId, ordered, dropped, refunded = 0 }) => ordered - Math.max(dropped, refunded) > unitsOf(items, itemId),
  );

/** Tells staff that the buyer has used vouchers of the order. */
function usedOf(lines: readonly OrderLineView[]): { redeemed?: number } {
  const redeemed = lines.reduce((sum, line) => sum + (line.redeemed ?? 0), 0);
  return redeemed > 0 ? { redeemed } : {};
}

function notPaid({ state, payBy }: FoundOrder['order']): Refusal {
  if (state === 'REFUNDING') return refuse('INVALID_TRANSITION', 'This order is being refunded already.', { state });
  const detail =
    state === 'CLOSED' ? 'This order is closed.' : 'This order is not paid. Unpaid orders can be cancelled.';
  return refuse('INVALID_TRANSITION', detail, { state: publicState(state, payBy) });
}
