import { storedRefundReasons, type ItemQuantity } from '@floodgate/contracts';
import { failuresBefore, numberOfProviderRefund, type RefundKey } from '@floodgate/payment-providers';
import { neverSql, numbers, stateIs, texts, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { readPayingPayments } from '../../purchase/money/paying-payment.js';
import { moneySql } from '../../purchase/money/payment-money.js';
import { refundedByItem } from '../../purchase/order/order-lines.store.js';
import { isLive } from '../../purchase/order/order-lines.js';
import { OrderAnnouncer } from '../../purchase/order/order-announcer.js';
import { OrderStore } from '../../purchase/order/order.store.js';
import { Chargebacks, type ReturnedTotals } from './chargebacks.js';
import { refundRestSql } from './refund.store.js';
import { reviewAgain } from './review-again.js';

/** What a provider reports of a refund. `occurredAt` by the provider's clock, `amount` in minor units. */
export interface RefundUpdate {
  paymentId: string;
  occurredAt: string;
  /** All that the provider has returned of the payment so far. For a failed refund, the amount of this refund. */
  amount: number;
  /** The id under which we requested the refund that this is about. */
  refundId?: string | undefined;
  /** The part of `amount` that the buyer's bank took back in lost disputes. */
  chargedBack: number;
}

/** A part of a payment that the buyer gets back. `items`: the units for which it is returned. */
export interface ReturnedPart extends RefundKey {
  rid: string;
  amount: number;
  items: ItemQuantity[] | null;
  /** The part of `amount` that returns the shipping fee. */
  shipping: number | null;
}

/** A refund in our records. */
export interface KnownRefund {
  number: number;
  amount: number;
  state: 'WAITING' | 'DONE';
  /** Staff gave this money back, not the provider. */
  isOutside: boolean;
  /** The buyer's bank sent it back, so it waits for staff. */
  isFailed: boolean;
}

/** `isAfterEnd`: it returns money from a reversed chargeback, and the order had already ended. */
type MadeRefund = ReturnedPart & { saleId: string; isPart: boolean; isAfterEnd: boolean };

/** OFFSET 0 keeps Postgres from hashing a whole table, instead of looking up one key. */
const madeColumns = (r: string): string =>
  `${r}.payment_id AS "paymentId", ${r}.number, ${r}.sale_id AS "saleId", ${r}.rid, ${r}.amount::float8 AS amount, ${r}.items,
   ${r}.shipping::float8 AS shipping, ${r}.is_part AS "isPart",
   EXISTS (SELECT FROM refund c WHERE c.payment_id = ${r}.payment_id AND c.reinstated > 0 OFFSET 0)
     AND EXISTS (SELECT FROM orders o WHERE o.sale_id = ${r}.sale_id AND o.rid = ${r}.rid AND o.state = 'CLOSED' OFFSET 0) AS "isAfterEnd"`;

const partColumns = `payment_id AS "paymentId", number, rid, amount::float8 AS amount, items, shipping::float8 AS shipping`;

const totalsOf = ({ amount, chargedBack }: RefundUpdate): ReturnedTotals => ({ returned: amount, chargedBack });

const atProviderSql = `'${storedRefundReasons['refunded-at-provider']}'`;
/** Refunds that staff may have made in the provider's dashboard. */
const byHandSql = `reason = ${atProviderSql} OR failures > 0`;

const sum = (refunds: readonly KnownRefund[]): number => refunds.reduce((total, { amount }) => total + amount, 0);

/**
 * Finds out which refunds the provider has made, from the money that it has returned in all. Refunds that are under way may or may not
 * be a part of it: their own answers say so (`confirmed`). `unasked`: money that was returned without a request of ours.
 */
export function readTotal(
  refunds: readonly KnownRefund[],
  returned: number,
  confirmed: number | null,
): { done: number[]; unrequested: number } {
  const atProvider = refunds.filter(({ isOutside }) => !isOutside);
  const done = atProvider.filter(({ number, state }) => state === 'WAITING' && number === confirmed);
  const known = atProvider.filter((one) => done.includes(one) || one.state === 'DONE' || !one.isFailed);
  let unrequested = returned - sum(known);
  // Staff have refunded these again in the provider's dashboard.
  for (const failed of atProvider) {
    if (known.includes(failed) || failed.amount > unrequested) continue;
    done.push(failed);
    unrequested -= failed.amount;
  }
  return { done: done.map(({ number }) => number), unrequested: Math.max(0, unrequested) };
}

/** Records what the providers report of refunds, and tells buyers of parts that they get back. Call these methods under the lane's lock. */
@Injectable()
export class NoteRefunds {
  constructor(
    private readonly orders: OrderStore,
    private readonly announcer: OrderAnnouncer,
    private readonly chargebacks: Chargebacks,
  ) {}

  /**
   * Records that payments were refunded completely, also without a request of ours. A webhook that is older than the
   * failure of a refund does not settle it.
   */
  async whole(tx: Transaction, updates: readonly RefundUpdate[]): Promise<void> {
    if (updates.length === 0) return;
    for (const update of updates) await this.chargebacks.book(tx, update.paymentId, totalsOf(update));
    const values = [texts(updates.map((one) => one.paymentId)), texts(updates.map((one) => one.occurredAt))];
    const requested = await tx.query<MadeRefund>({
      name: 'refund-made',
      text: `UPDATE refund r SET state = 'DONE', updated_at = clock_timestamp()
        FROM unnest($1::text[], $2::timestamptz[]) AS n (payment_id, at)
        WHERE r.payment_id = ANY ($1::text[]) AND r.payment_id = n.payment_id AND ${stateIs('r.state', 'WAITING')}
          AND (r.failed_at IS NULL OR r.failed_at < n.at)
        RETURNING ${madeColumns('r')}`,
      values,
    });
    const unrequested = await tx.query<MadeRefund>({
      name: 'refund-made-unasked',
      text: `${refundRestSql(atProviderSql, 'DONE', `payment p JOIN ${moneySql} WHERE p.payment_id = ANY($1)`)}
        ON CONFLICT DO NOTHING RETURNING ${madeColumns('refund')}`,
      values: [values[0]],
    });
    const made = [...requested, ...unrequested];
    const parts = made.filter(({ isPart }) => isPart);
    const goingOn = await refundedByItem(tx, [...new Set(parts.map(({ paymentId }) => paymentId))]);
    // The others end their orders, which announces them.
    const toAnnounce = made.filter((one) => one.isAfterEnd || (one.isPart && goingOn.has(one.paymentId)));
    for (const [paymentId, own] of Map.groupBy(toAnnounce, (one) => one.paymentId))
      await this.notify(tx, own[0]!.saleId, paymentId, own);
  }

  /**
   * A part does not change its order. If the order is being refunded, the buyer hears of the whole refund at its end.
   * Returns the parts that went back without a request of ours. A chargeback is one of them, but is never announced as a refund.
   */
  async part(tx: Transaction, saleId: string, update: RefundUpdate): Promise<ReturnedPart[]> {
    const { paymentId } = update;
    const chargeback = await this.chargebacks.book(tx, paymentId, totalsOf(update));
    const { requested, unrequested } = await this.partMade(tx, update);
    await this.notify(tx, saleId, paymentId, [...requested, ...unrequested]);
    await reviewAgain(tx, paymentId);
    return chargeback ? [{ ...chargeback, paymentId, items: null, shipping: null }, ...unrequested] : unrequested;
  }

  /** Marks waiting refunds as made, and returns those that have changed. */
  made(tx: Transaction, paymentId: string, refundNumbers: readonly number[]): Promise<ReturnedPart[]> {
    return tx.query<ReturnedPart>(
      `UPDATE refund SET state = 'DONE', updated_at = clock_timestamp()
       WHERE payment_id = $1 AND number = ANY($2::int[]) AND ${stateIs('state', 'WAITING')} RETURNING ${partColumns}`,
      [paymentId, numbers(refundNumbers)],
    );
  }

  /** Tells the buyer and the shop of returned parts, unless the order is ending. */
  async notify(tx: Transaction, saleId: string, paymentId: string, parts: readonly ReturnedPart[]): Promise<void> {
    const [order] = await this.orders.read(tx, saleId, [...new Set(parts.map(({ rid }) => rid))]);
    if (!order) return;
    // Money of a second payment is no refund of the order.
    const money = (await readPayingPayments(tx, [order])).get(order.rid);
    if (money?.paymentId !== paymentId) return;
    if (isLive(order) || (order.state === 'CLOSED' && money.reinstated > 0))
      await this.announcer.partRefunded(tx, order, parts, money);
  }

  /** Records that a part of a payment was returned. Returns the parts that are new. */
  private async partMade(
    tx: Transaction,
    update: RefundUpdate,
  ): Promise<{ requested: ReturnedPart[]; unrequested: ReturnedPart[] }> {
    const { paymentId, occurredAt, amount, refundId } = update;
    const refunds = await tx.query<KnownRefund & { failedLater: boolean | null }>(
      `SELECT number, amount::float8 AS amount, state, settled_by IS NOT NULL AS "isOutside",
         state = 'WAITING' AND next_attempt_at = ${neverSql} AS "isFailed",
         failed_at >= $2 AS "failedLater" FROM refund WHERE payment_id = $1 ORDER BY number`,
      [paymentId, occurredAt],
    );
    const confirmed = numberOfProviderRefund(paymentId, refundId);
    // The total of an old notice still contains a refund that has failed since.
    if (confirmed === null && refunds.some(({ failedLater }) => failedLater)) return { requested: [], unrequested: [] };
    const { done, unrequested } = readTotal(refunds, amount, confirmed);
    const made = await this.made(tx, paymentId, done);
    if (unrequested === 0) return { requested: made, unrequested: [] };
    const next = refunds.reduce((highest, { number }) => Math.max(highest, number + 1), 0);
    const added = await tx.query<ReturnedPart>(
      `INSERT INTO refund (payment_id, number, sale_id, rid, amount, currency, reason, state, is_part)
       SELECT payment_id, $2, sale_id, rid, $3, currency, ${atProviderSql}, 'DONE', true FROM payment
       WHERE payment_id = $1 RETURNING ${partColumns}`,
      [paymentId, next, unrequested],
    );
    return { requested: made, unrequested: added };
  }

  /**
   * Reopens a finished refund that did not reach the buyer. It waits for staff, because a repeated refund would fail
   * again. False: the webhook is about no finished refund. The worker learns by itself of a refund that fails before it is finished.
   * Reopening another refund in its place would make staff return that money a second time.
   */
  async failed(tx: Transaction, { paymentId, occurredAt, amount, refundId }: RefundUpdate): Promise<boolean> {
    const rows = await tx.query(
      `UPDATE refund r SET state = 'WAITING', failures = r.failures + 1, failed_at = $2, next_attempt_at = ${neverSql},
          last_error = 'the buyer''s bank sent the money back', updated_at = clock_timestamp()
       WHERE payment_id = $1 AND number = (SELECT number FROM refund WHERE payment_id = $1 AND state = 'DONE' AND settled_by IS NULL
           AND NOT is_chargeback AND CASE WHEN $3::int IS NOT NULL THEN number = $3 AND failures = $5 WHEN $6 THEN ${byHandSql} ELSE true END
         ORDER BY amount = $4 DESC, number DESC LIMIT 1) RETURNING number`,
      [
        paymentId,
        occurredAt,
        numberOfProviderRefund(paymentId, refundId),
        amount,
        failuresBefore(refundId),
        refundId !== undefined,
      ],
    );
    return rows.length > 0;
  }
}
