import {
  keptOf,
  storedRefundReasons,
  type RequestOf,
  type ItemQuantity,
  type OrderLineView,
  type Refusal,
} from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { readPayingPayments } from '../../../purchase/money/paying-payment.js';
import { among, openOf, unrefundedOf, type Declared } from '../../../purchase/order/buyer-withdrawal.js';
import { isLive } from '../../../purchase/order/order-lines.js';
import { readOrderLinesOf } from '../../../purchase/order/order-lines.store.js';
import { OrderAnnouncer } from '../../../purchase/order/order-announcer.js';
import type { OrderRow } from '../../../purchase/order/order-row.js';
import { OrderStore } from '../../../purchase/order/order.store.js';
import { minus } from '../../../purchase/order/refunded-units.js';
import type { FoundOrder } from '../../../purchase/staff/staff-orders.js';
import { SaleStore } from '../../../stock/sale/sale.store.js';
import type { OtherRefund, RefundCredits } from '../../money-records/refund-credits.js';
import { readRefundBasis } from '../refund/refund-basis.js';
import { itemsShare, shippingShare } from '../refund/refund-shares.js';
import { StartRefund, type StartedRefund } from '../refund/start-refund.js';
import { assignUnits } from './assign-units.js';
import { recordRefund } from './record-refund.js';

/** What a withdrawal still asks for. Amounts are in minor units. */
export interface Due {
  items: ItemQuantity[];
  /** What these items cost, less the plain amounts that went back for the withdrawal. */
  forItems: number;
  /** No unit stays with the buyer, so all money that is left goes back. */
  isEverything: boolean;
  amount: number;
  /** The part of `amount` that returns the shipping fee. */
  shipping: number;
  /** What the order has left afterwards. */
  left: number;
}

const reason = storedRefundReasons['buyer-withdrew'];

/** Settles the withdrawals of buyers, and credits other refunds to them. Call its methods under the lane's lock. */
@Injectable()
export class BuyerWithdrawalRefunds implements RefundCredits {
  constructor(
    private readonly refunds: StartRefund,
    private readonly orders: OrderStore,
    private readonly sales: SaleStore,
    private readonly announcer: OrderAnnouncer,
  ) {}

  async dueOf(tx: Transaction, order: OrderRow, withdrawal: Declared): Promise<Due> {
    const basis = await readRefundBasis(tx, order);
    const { payment, lines } = basis;
    const kept = unrefundedUnits(lines);
    const items = among(unrefundedOf(withdrawal), kept);
    const share = itemsShare(basis, items);
    if (typeof share !== 'number') throw new Error(share.detail);
    const rest = payment ? keptOf(payment) : 0;
    const forItems = Math.max(0, share - withdrawal.credit);
    const isEverything = minus(kept, items).length === 0;
    const amount = isEverything ? rest : Math.min(forItems, rest);
    const fee = isEverything ? shippingShare(basis) : 0;
    const shipping = typeof fee === 'number' ? Math.min(fee, amount) : 0;
    return { items, forItems, isEverything, amount, shipping, left: rest - amount };
  }

  /** Refunds what is due for an open withdrawal. Refusals: those of {@link StartRefund}. */
  async settle(
    tx: Transaction,
    found: FoundOrder,
    withdrawal: Declared,
    { items, amount, shipping }: Due,
    units?: RequestOf<'settle-buyer-withdrawal'>['units'],
  ): Promise<StartedRefund | Refusal> {
    const isOnlyMoney = items.length === 0 && amount > 0;
    const part = { amount, items: isOnlyMoney ? null : items, ...(shipping > 0 && { shipping }) };
    const started = await this.refunds.startPart(tx, found, part, { units, reason });
    if ('ok' in started) return started;
    const { refundId } = started;
    await recordRefund(tx, found.order, withdrawal, { refundId, items: withdrawal.items, isComplete: true });
    await this.announcer.changed(tx, [found.order]);
    return started;
  }

  async credit(tx: Transaction, rid: string, { refundId, items, plainAmount, units }: OtherRefund): Promise<void> {
    const order = (await this.orders.lock(tx, rid))!;
    const declared = (await readOrderLinesOf(tx, order)).declared.filter(({ refundedAtMs }) => refundedAtMs === null);
    if (declared.length === 0) return;
    if (!isLive(order)) {
      for (const one of declared) await recordRefund(tx, order, one, { refundId, items: one.items, isComplete: true });
      return;
    }
    if (items) await this.creditUnits(tx, order, assignUnits(declared, items), refundId);
    const amount = plainAmount && (await withoutSurplus(tx, order, plainAmount));
    if (amount) await this.creditAmount(tx, order, amount, { refundId, units });
    await this.announcer.changed(tx, [order]);
  }

  /** If the buyer keeps no unit and the shop still has money, such as the fee, the last open withdrawal stays open for it. */
  private async creditUnits(
    tx: Transaction,
    order: OrderRow,
    assigned: ReadonlyMap<Declared, ItemQuantity[]>,
    refundId: string | null,
  ): Promise<void> {
    const keepsUnits = unrefundedUnits((await readOrderLinesOf(tx, order)).lines).length > 0;
    const isMoneyDue = !keepsUnits && (await moneyLeftOf(tx, order)) > 0;
    const staysOpen = isMoneyDue ? openOf(order, [...assigned.keys()]).at(-1) : undefined;
    for (const [withdrawal, items] of assigned) {
      const isComplete = withdrawal !== staysOpen && minus(unrefundedOf(withdrawal), items).length === 0;
      await recordRefund(tx, order, withdrawal, { refundId, items, isComplete });
    }
  }

  /** Settles the oldest open withdrawal that the amount covers, and then the next. The rest lowers what the oldest one asks for. */
  private async creditAmount(tx: Transaction, order: OrderRow, amount: number, refund: OtherRefund): Promise<void> {
    const { refundId, units } = refund;
    const owed: { withdrawal: Declared; due: Due }[] = [];
    for (const withdrawal of openOf(order, (await readOrderLinesOf(tx, order)).declared)) {
      const due = await this.dueOf(tx, order, withdrawal);
      if (due.forItems > 0 || due.isEverything) owed.push({ withdrawal, due });
    }
    const covered = owed.find(({ due }) => !due.isEverything && due.forItems <= amount);
    if (!covered) {
      if (owed[0]) await recordRefund(tx, order, owed[0].withdrawal, { refundId, credit: amount, isComplete: false });
      return;
    }
    const { withdrawal, due } = covered;
    await recordRefund(tx, order, withdrawal, { refundId, credit: due.forItems, isComplete: false });
    const sale = (await this.sales.read(tx, order.saleId))!;
    const settled = await this.settle(tx, { order, sale }, withdrawal, { ...due, amount: 0 }, units);
    if ('ok' in settled) throw new Error(settled.detail);
    if (amount > due.forItems) await this.creditAmount(tx, order, amount - due.forItems, refund);
  }
}

/** What the order can still refund. One that cost nothing has no payment. */
export async function moneyLeftOf(tx: Transaction, order: OrderRow): Promise<number> {
  const payment = (await readPayingPayments(tx, [order])).get(order.rid);
  return payment ? keptOf(payment) : 0;
}

/** A till may have taken more than the price. Returning that is no refund of the order. */
async function withoutSurplus(tx: Transaction, order: OrderRow, returned: number): Promise<number> {
  return Math.min(returned, Math.max(0, order.amount - (await moneyLeftOf(tx, order))));
}

const unrefundedUnits = (lines: readonly OrderLineView[]): ItemQuantity[] =>
  lines
    .map(({ itemId, ordered, refunded = 0 }) => ({ itemId, quantity: ordered - refunded }))
    .filter(({ quantity }) => quantity > 0);
