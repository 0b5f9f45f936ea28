import { Injectable, InternalServerErrorException, UnprocessableEntityException } from '@nestjs/common';
import { SandboxDatabase } from '../database/sandbox-database.js';
import { PaymentStore, type NewPayment, type Payment } from '../database/payment.store.js';
import type { Decision } from '../database/payment-transitions.js';
import { CallbackRelay } from '../callback/callback-relay.js';
import { Misbehaviour } from '../misbehaviour/misbehaviour.js';
import { SettlementTimer } from './settlement-timer.js';

/**
 * Carries out the requests of the shop and the buyer. If a decision or an expiry of the payment is already due, it is applied first, so
 * that a later request cannot overtake it. The result is durable when the promise resolves.
 */
@Injectable()
export class PaymentActions {
  constructor(
    private readonly database: SandboxDatabase,
    private readonly payments: PaymentStore,
    private readonly settlements: SettlementTimer,
    private readonly callbacks: CallbackRelay,
    private readonly misbehaviour: Misbehaviour,
  ) {}

  /** Opens a payment, or returns the existing payment with this id. Throws if the provider refuses the payment. */
  async open(payment: NewPayment): Promise<Payment> {
    const isKnown = this.payments.find(payment.paymentId) !== null;
    if (!isKnown && this.misbehaviour.happensTo(payment.paymentId, 'refuse'))
      throw new UnprocessableEntityException('this provider does not take the payment');
    const opened = await this.database.write(() => this.payments.open(payment));
    this.settlements.wakeAt(opened.expiresAtMs);
    if (opened.secret !== payment.secret || !this.misbehaviour.happens('earlyCallback')) return opened;
    await this.decide(opened.paymentId, 'capture', 0, 0);
    await this.callbacks.firstDelivery(opened.paymentId);
    return opened;
  }

  /** The payment in its current state. Null if the id is unknown. */
  find(paymentId: string): Promise<Payment | null> {
    return this.change(paymentId, (payment) => payment);
  }

  /**
   * Closes the payment, unless it already has a final state. The returned payment shows its state. Null if the id is unknown. Throws if the
   * fault `failClose` happens.
   */
  async close(paymentId: string): Promise<Payment | null> {
    if (this.misbehaviour.happens('failClose')) throw new InternalServerErrorException('the close failed');
    const closed = await this.change(paymentId, (payment, nowMs) => this.payments.apply(payment, 'close', nowMs));
    if (closed?.lateCaptureAtMs) this.settlements.wakeAt(closed.lateCaptureAtMs);
    return closed;
  }

  /**
   * Refunds captured money, once for each refund id: `amount`, or what is left if that is less or no amount is given. Null if the payment
   * is unknown. Throws if the fault `failRefunds` happens.
   */
  async refund(paymentId: string, refundId: string, amount: number | null): Promise<Payment | null> {
    let failed: Payment | null = null;
    const changed = await this.change(paymentId, (payment, nowMs) => {
      failed = this.payments.failRefund(payment);
      return failed ?? this.payments.refund(payment, refundId, amount, nowMs);
    });
    if (failed) throw new InternalServerErrorException('the refund failed');
    return changed;
  }

  /**
   * Stores the buyer's decision. Only the first decision counts. It takes effect after `delayMs` if the payment is still open. `repeat` is
   * the number of extra webhooks about it.
   */
  async decide(paymentId: string, outcome: Decision, delayMs: number, repeat: number): Promise<Payment | null> {
    const decided = await this.change(paymentId, (payment, nowMs) => {
      const settleAtMs = Math.min(nowMs + delayMs, Number.MAX_SAFE_INTEGER);
      return this.payments.advance(this.payments.decide(payment, outcome, settleAtMs, repeat), nowMs);
    });
    if (decided?.state === 'open' && decided.settleAtMs !== null) this.settlements.wakeAt(decided.settleAtMs);
    return decided;
  }

  private async change(
    paymentId: string,
    action: (payment: Payment, nowMs: number) => Payment,
  ): Promise<Payment | null> {
    const changed = await this.database.write(() => {
      const nowMs = Date.now();
      const payment = this.payments.find(paymentId);
      return payment && action(this.payments.advance(payment, nowMs), nowMs);
    });
    this.callbacks.wake();
    return changed;
  }
}
