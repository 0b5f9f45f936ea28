import { randomUUID } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import type { Money } from '@floodgate/contracts';
import { drawFalseWebhooks } from '../callback/false-webhooks.js';
import { Misbehaviour } from '../misbehaviour/misbehaviour.js';
import { SandboxDatabase } from './sandbox-database.js';
import { WebhookStore } from './webhook.store.js';
import {
  dueAction,
  nextState,
  webhookOf,
  type Decision,
  type PaymentAction,
  type PaymentState,
} from './payment-transitions.js';

export interface Payment {
  paymentId: string;
  orderId: string;
  amount: Money;
  callbackUrl: string;
  returnUrl: string | null;
  secret: string;
  state: PaymentState;
  createdAtMs: number;
  expiresAtMs: number;
  outcome: Decision | null;
  settleAtMs: number | null;
  repeat: number;
  settledAtMs: number | null;
  /** The last refund. */
  refundId: string | null;
  refundedAtMs: number | null;
  /** The money returned so far, in minor units. */
  returned: number;
  /** When a closed payment is captured anyway, as a simulated fault. Null if it is not. */
  lateCaptureAtMs: number | null;
  refundFailures: number;
}

export type NewPayment = Pick<
  Payment,
  'paymentId' | 'orderId' | 'amount' | 'callbackUrl' | 'returnUrl' | 'secret' | 'createdAtMs' | 'expiresAtMs'
>;

const columns = `payment_id AS paymentId, order_id AS orderId, amount, currency, callback_url AS callbackUrl, return_url AS returnUrl, secret, state,
  created_at_ms AS createdAtMs, expires_at_ms AS expiresAtMs, outcome, settle_at_ms AS settleAtMs, repeat, settled_at_ms AS settledAtMs,
  refund_id AS refundId, refunded_at_ms AS refundedAtMs, late_capture_at_ms AS lateCaptureAtMs, refund_failures AS refundFailures,
  CASE state WHEN 'refunded' THEN amount ELSE returned END AS returned`;
const dueAt = 'min(expires_at_ms, coalesce(settle_at_ms, expires_at_ms))';

/** Selects payments that were captured or refunded from `fromMs` until before `untilMs`, in epoch milliseconds. */
export interface MovedWithin {
  fromMs: number;
  untilMs: number;
}

type MadeRefund = { amount: number; madeAtMs: number };
type Row = Omit<Payment, 'amount'> & { amount: number; currency: string };

/**
 * Stores the payments. Methods that write must be called inside `SandboxDatabase.write`, so that a payment's new state
 * and the webhook about it are in one commit.
 */
@Injectable()
export class PaymentStore {
  constructor(
    private readonly database: SandboxDatabase,
    private readonly webhooks: WebhookStore,
    private readonly misbehaviour: Misbehaviour,
  ) {}

  /** Opens a payment, unless there is one with the same id. Returns the stored payment. */
  open(payment: NewPayment): Payment {
    const { paymentId, orderId, callbackUrl, returnUrl, secret, createdAtMs, expiresAtMs } = payment;
    const { amount, currency } = payment.amount;
    const sql = `INSERT INTO payment (payment_id, order_id, amount, currency, callback_url, return_url, secret, state,
        created_at_ms, expires_at_ms)
      VALUES (?, ?, ?, ?, ?, ?, ?, 'open', ?, ?) ON CONFLICT DO NOTHING`;
    this.database.run(
      sql,
      paymentId,
      orderId,
      amount,
      currency,
      callbackUrl,
      returnUrl,
      secret,
      createdAtMs,
      expiresAtMs,
    );
    const found = this.find(paymentId);
    if (!found) throw new Error(`payment ${paymentId} is neither new nor known`);
    return found;
  }

  find(paymentId: string): Payment | null {
    return this.where('payment_id = ?', paymentId)[0] ?? null;
  }

  /** Payments whose decision, expiry or late capture is due, oldest first. */
  due(nowMs: number, limit: number): Payment[] {
    return [
      ...this.where(`state = 'open' AND ${dueAt} <= ? ORDER BY ${dueAt} LIMIT ?`, nowMs, limit),
      ...this.where(`late_capture_at_ms <= ? AND state = 'closed' ORDER BY late_capture_at_ms LIMIT ?`, nowMs, limit),
    ];
  }

  /** When the next decision, expiry or late capture is due, or null if there is none. */
  nextDueMs(): number | null {
    const sql = `SELECT min(atMs) AS atMs FROM (SELECT min(${dueAt}) AS atMs FROM payment WHERE state = 'open'
      UNION ALL SELECT min(late_capture_at_ms) FROM payment WHERE late_capture_at_ms IS NOT NULL AND state = 'closed')`;
    return this.database.all<{ atMs: number | null }>(sql)[0]?.atMs ?? null;
  }

  /**
   * A page of the payments whose order id starts with `orderPrefix`, sorted by order id and payment id. It begins after the payment
   * `after`.
   */
  page(orderPrefix: string, after: { orderId: string; paymentId: string }, limit: number): Payment[] {
    const sql = `order_id >= ? AND order_id < ? AND (order_id, payment_id) > (?, ?) ORDER BY order_id, payment_id LIMIT ?`;
    return this.where(sql, orderPrefix, `${orderPrefix}\u{10ffff}`, after.orderId, after.paymentId, limit);
  }

  /** A page of the payments that were captured or refunded in this period, sorted by payment id. It begins after the payment `afterId`. */
  moved({ fromMs, untilMs }: MovedWithin, afterId: string, limit: number): Payment[] {
    const sql = `payment_id > ? AND ((refunded_at_ms >= ? AND refunded_at_ms < ?)
      OR (state IN ('captured', 'refunded') AND settled_at_ms >= ? AND settled_at_ms < ?)) ORDER BY payment_id LIMIT ?`;
    return this.where(sql, afterId, fromMs, untilMs, fromMs, untilMs, limit);
  }

  /** Applies a decision, an expiry or a late capture if it is due, and returns the payment in its current state. */
  advance(payment: Payment, nowMs: number): Payment {
    const due = dueAction(payment, nowMs);
    return due ? this.apply(payment, due.action, due.atMs) : payment;
  }

  /** Stores the buyer's decision, which takes effect when it is due. Later decisions are ignored. */
  decide(payment: Payment, outcome: Decision, settleAtMs: number, repeat: number): Payment {
    if (payment.state !== 'open' || payment.outcome !== null) return payment;
    const declined = outcome === 'capture' && this.misbehaviour.happens('decline');
    return this.save({ ...payment, outcome: declined ? 'decline' : outcome, settleAtMs, repeat });
  }

  /**
   * Changes the state of the payment and adds the webhook about it, if the transition is allowed. Otherwise returns the payment unchanged.
   */
  apply(payment: Payment, action: PaymentAction, atMs: number, refundId: string | null = null): Payment {
    const state = nextState(payment.state, action);
    if (state === null) return payment;
    const settled = payment.state === 'open' || action === 'capture-late';
    const late = action === 'close' && this.misbehaviour.happens('captureAfterClose');
    const moved = this.save({
      ...payment,
      state,
      settledAtMs: settled ? atMs : payment.settledAtMs,
      ...(late ? { lateCaptureAtMs: atMs + this.misbehaviour.settings.captureAfterCloseMs } : {}),
      ...(action === 'refund' ? { refundId, refundedAtMs: atMs } : {}),
    });
    // Extra webhooks are sent only for the buyer's decision. Refunds and expiries are reported once.
    const repeat = action === 'capture' || action === 'decline' ? payment.repeat : 0;
    this.owe(moved, atMs, 1 + repeat);
    return moved;
  }

  /** Returns `amount` of a captured payment, or what is left if that is less or no amount is given. Each refund id counts once. */
  refund(payment: Payment, refundId: string, amount: number | null, atMs: number): Payment {
    if (payment.state !== 'captured' || this.hasRefund(payment, refundId)) return payment;
    const left = payment.amount.amount - payment.returned;
    const given = Math.min(amount ?? left, left);
    const sql = 'INSERT INTO refund (payment_id, refund_id, amount, made_at_ms) VALUES (?, ?, ?, ?)';
    this.database.run(sql, payment.paymentId, refundId, given, atMs);
    const returned = payment.returned + given;
    if (given === left) return this.apply({ ...payment, returned }, 'refund', atMs, refundId);
    const moved = this.save({ ...payment, returned, refundId, refundedAtMs: atMs });
    this.owe(moved, atMs, 1, { type: 'payment.partly-refunded', amount: { ...payment.amount, amount: returned } });
    return moved;
  }

  /** Whether the refund with this id was made. */
  hasRefund({ paymentId, refundId: last }: Payment, refundId: string): boolean {
    return last === refundId || this.refundOf(paymentId, refundId) !== null;
  }

  /** A refund of the payment, and when it was made. */
  refundOf(paymentId: string, refundId: string): MadeRefund | null {
    const sql = 'SELECT amount, made_at_ms AS madeAtMs FROM refund WHERE payment_id = ? AND refund_id = ?';
    return this.database.all<MadeRefund>(sql, paymentId, refundId)[0] ?? null;
  }

  private lastRefund({ paymentId, refundId }: Payment): { id: string; amount: number } | null {
    const found = refundId === null ? null : this.refundOf(paymentId, refundId);
    return found && { id: refundId!, amount: found.amount };
  }

  /** Records a failed refund, or returns null if this refund may succeed. */
  failRefund(payment: Payment): Payment | null {
    if (payment.state !== 'captured' || payment.refundFailures >= this.misbehaviour.settings.failRefunds) return null;
    return this.save({ ...payment, refundFailures: payment.refundFailures + 1 });
  }

  private owe(
    payment: Payment,
    atMs: number,
    owed: number,
    { type, amount }: { type: string | null; amount: Money } = { ...payment, type: webhookOf[payment.state] },
  ): void {
    const { misbehaviour } = this;
    const { settings } = misbehaviour;
    if (type === null || misbehaviour.happens('dropCallback')) return;
    const { paymentId, orderId } = payment;
    const refund = type === 'payment.refunded' || type === 'payment.partly-refunded' ? this.lastRefund(payment) : null;
    const body = {
      ...(refund && isFake(payment) ? { refund: { ...refund, total: payment.amount.amount } } : {}),
      id: `ev-${randomUUID()}`,
      type,
      paymentId,
      orderId,
      amount,
      occurredAt: new Date(atMs).toISOString(),
    };
    const delayMs = misbehaviour.happens('delayCallback')
      ? misbehaviour.pick('delay', settings.delayCallbackMs + 1)
      : 0;
    const heldMs = misbehaviour.happens('reorderCallback') ? settings.reorderCallbackMs : 0;
    this.webhooks.owe({
      id: body.id,
      paymentId,
      callbackUrl: payment.callbackUrl,
      body: JSON.stringify(body),
      owed: misbehaviour.happens('repeatCallback') ? Math.max(owed, settings.repeatTimes) : owed,
      concurrent: misbehaviour.happens('concurrentCallback') ? 1 : 0,
      nextAtMs: atMs + Math.max(delayMs, heldMs),
      falseNotices: drawFalseWebhooks(misbehaviour).join(','),
    });
  }

  private where(condition: string, ...values: (string | number)[]): Payment[] {
    const rows = this.database.all<Row>(`SELECT ${columns} FROM payment WHERE ${condition}`, ...values);
    return rows.map(({ currency, ...row }) => ({ ...row, amount: { amount: row.amount, currency } }));
  }

  private save(payment: Payment): Payment {
    this.database.run(
      `UPDATE payment SET state = ?, outcome = ?, settle_at_ms = ?, repeat = ?, settled_at_ms = ?, refund_id = ?, refunded_at_ms = ?,
        late_capture_at_ms = ?, refund_failures = ?, returned = ? WHERE payment_id = ?`,
      payment.state,
      payment.outcome,
      payment.settleAtMs,
      payment.repeat,
      payment.settledAtMs,
      payment.refundId,
      payment.refundedAtMs,
      payment.lateCaptureAtMs,
      payment.refundFailures,
      payment.returned,
      payment.paymentId,
    );
    return payment;
  }
}

/** Whether the payment was opened at the fake Alipay or WeChat Pay. */
export const isFake = ({ callbackUrl }: Payment): boolean => /\/(?:alipay|wechat-pay)$/.test(callbackUrl);
