import { storedRefundReasons } from '@floodgate/contracts';
import { refundIdOf } from '@floodgate/payment-providers';
import type { Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { DropUnits } from '../../purchase/ending/drop-units.js';
import { readPayingPayments } from '../../purchase/money/paying-payment.js';
import { refundedByItem } from '../../purchase/order/order-lines.store.js';
import { PurchaseService } from '../../purchase/place-order/purchase.service.js';
import type { ReturnedPart } from '../money-records/note-refunds.js';
import { isLive, type PaymentStanding } from '../money-records/payment.store.js';
import { ReacquisitionStore } from '../money-records/reacquisition.store.js';
import { RefundCredits } from '../money-records/refund-credits.js';
import { ReplacedPaymentStore } from '../money-records/replaced-payment.store.js';
import { RequestRefund } from '../money-records/request-refund.js';
import { outsideName } from '../provider/outside-provider.js';
import { raceActions, raceStateOf, type RaceAction } from './payment-race.js';

/** One payment's action and the state by which it was decided. */
export interface Decision {
  action: RaceAction;
  standing: PaymentStanding;
}

type Standings = readonly PaymentStanding[];

/** Applies each action of the race table to orders and stock. */
@Injectable()
export class PaymentEffects {
  constructor(
    private readonly purchaseService: PurchaseService,
    private readonly refunds: RequestRefund,
    private readonly reacquisitions: ReacquisitionStore,
    private readonly replaced: ReplacedPaymentStore,
    private readonly credits: RefundCredits,
    private readonly units: DropUnits,
  ) {}

  /**
   * Applies decisions about different orders of one sale. Throws if an order has changed since its decision; then the
   * transaction must be rolled back.
   */
  async apply(tx: Transaction, saleId: string, decisions: readonly Decision[]): Promise<void> {
    for (const action of Object.keys(raceActions) as RaceAction[]) {
      const concerned = decisions.filter((one) => one.action === action).map(({ standing }) => standing);
      if (concerned.length > 0) await this.applyOne(tx, saleId, action, concerned);
    }
  }

  /** Staff have returned a part at the provider. It counts for the buyer's open withdrawals. */
  async applyUnrequestedPart(tx: Transaction, saleId: string, part: ReturnedPart): Promise<void> {
    const { rid, paymentId, amount } = part;
    // Money of a second payment is no refund of the order.
    if ((await readPayingPayments(tx, [{ saleId, rid }])).get(rid)?.paymentId !== paymentId) return;
    await this.credits.credit(tx, rid, { refundId: refundIdOf(part), plainAmount: amount, units: 'missing' });
  }

  private async applyOne(tx: Transaction, saleId: string, action: RaceAction, payments: Standings): Promise<void> {
    const rids = ridsOf(payments);
    switch (action) {
      case 'mark-paid': {
        // Only a shop's own checkout can take another amount than the price.
        const arePaidExactly = payments.every(({ provider }) => provider !== outsideName);
        const paid = await this.purchaseService.markKnownPaid(tx, saleId, payments, { arePaidExactly });
        if (paid.length < rids.length)
          throw new Error(`${rids.length - paid.length} of ${rids.length} orders can no longer be paid`);
        // An order has at most one live payment. So there can be another only if the paying one had ended.
        const paidByEnded = payments.filter((one) => !isLive(one)).map(({ rid }) => ({ saleId, rid }));
        await this.replaced.replaceLive(tx, paidByEnded);
        // The withdrawal has not refunded these orders, because they were unpaid.
        if (payments.some(({ saleWithdrawn }) => saleWithdrawn))
          await this.purchaseService.ending.beginUnlessCollected(tx, saleId, paid, 'sale-withdrawn');
        return;
      }
      case 'refund':
        return this.giveBack(tx, saleId, payments);
      case 'late': {
        const isReacquired = (one: PaymentStanding): boolean => one.latePayment === 'reacquire' && !one.saleWithdrawn;
        const refunded = payments.filter((one) => !isReacquired(one));
        await this.reacquisitions.decide(tx, saleId, payments.filter(isReacquired));
        return this.giveBack(tx, saleId, refunded);
      }
      case 'decline': {
        const released = payments.filter(({ afterDecline }) => afterDecline === 'release');
        await this.purchaseService.closeOrders(tx, saleId, ridsOf(released), 'payment-declined');
        return;
      }
      case 'close':
        await this.purchaseService.closeOrders(tx, saleId, rids, 'payment-declined');
        return;
      case 'finish-refund':
        // The order's own reason (why it is being refunded) takes precedence over this one.
        await this.purchaseService.closeOrders(tx, saleId, rids, 'sale-withdrawn');
        return;
      case 'end-refunded':
        return this.endRefunded(tx, saleId, payments);
      case 'note-part':
      case 'reopen-refund':
      case 'report':
      case 'keep':
      case 'ignore':
      case 'refuse':
        return;
      default:
        return action satisfies never;
    }
  }

  /**
   * Ends orders whose payment was refunded without our request. Nobody has said whether their goods have left, so the units are written off:
   * staff can add stock again, but can't take back a second sale.
   */
  private async endRefunded(tx: Transaction, saleId: string, refunded: Standings): Promise<void> {
    const goingOn = await refundedByItem(
      tx,
      refunded.map(({ paymentId }) => paymentId),
    );
    const payments = refunded.filter(({ paymentId }) => !goingOn.has(paymentId));
    const rids = ridsOf(payments);
    for (const rid of rids) await this.units.dropAll(tx, rid);
    for (const [isShop, group] of Map.groupBy(payments, ({ provider }) => provider === outsideName)) {
      const cause = isShop ? 'refunded-by-shop' : 'refunded-at-provider';
      await this.purchaseService.ending.begin(tx, saleId, ridsOf(group), cause, group[0]!.saleWithdrawn);
    }
    // Each order has its reason now, and keeps it.
    const closed = await this.purchaseService.closeOrders(tx, saleId, rids, 'cancelled-by-buyer');
    if (closed.length < rids.length)
      throw new Error(`${rids.length - closed.length} of ${rids.length} refunded orders have changed meanwhile`);
  }

  private async giveBack(tx: Transaction, saleId: string, payments: Standings): Promise<void> {
    const states = Map.groupBy(payments, ({ orderState, orderReason }) => raceStateOf(orderState, orderReason));
    for (const [state, group] of states)
      await this.refunds.request(tx, saleId, group, storedRefundReasons['paid-after-end'] + state);
  }
}

const ridsOf = (payments: Standings): string[] => payments.map(({ rid }) => rid);
