import { Database, leaseSql, texts } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { PaymentState } from '../../purchase/money/payment-states.js';

/** A payment to ask its provider about. */
export interface PolledPayment {
  paymentId: string;
  rid: string;
  state: PaymentState;
}

/** A buyer may take minutes on the provider's page, so the poller asks seldom, with growing intervals. */
const firstPollSeconds = 30;
const pollMaxSeconds = 600;
/** Retry after the provider did not answer. It does not count as an attempt. */
const putBackSeconds = 10;

const payments = {
  table: 'payment',
  key: ['payment_id'],
  orderBy: 'next_ask_at',
  limit: '$2',
  returning: 't.payment_id AS "paymentId", t.rid, state',
};

/** Payments that the poller asks about. Each one is leased, so that two instances do not ask about the same one. */
@Injectable()
export class PolledPaymentStore {
  constructor(private readonly database: Database) {}

  /** Open payments of a provider whose webhook is overdue, the longest overdue first. */
  async takeOpen(provider: string, limit: number): Promise<PolledPayment[]> {
    return this.database.query<PolledPayment>({
      name: 'unanswered-take-open',
      text: leaseSql({
        ...payments,
        due: `provider = $1 AND state = 'OPEN' AND next_ask_at <= statement_timestamp()`,
        set: `asks = asks + 1,
          next_ask_at = clock_timestamp() + make_interval(secs => least(${pollMaxSeconds}, ${firstPollSeconds} * 2 ^ least(asks, 10)))`,
      }),
      values: [provider, limit],
    });
  }

  /**
   * Payments that ended here without money. The provider may still capture one and its webhook may be lost, so the
   * poller asks three more times: soon, after ten minutes and after an hour. The daily settlement comparison finds
   * later captures.
   */
  async takeEnded(provider: string, limit: number): Promise<PolledPayment[]> {
    return this.database.query<PolledPayment>({
      name: 'unanswered-take-ended',
      text: leaseSql({
        ...payments,
        due: `provider = $1 AND state IN ('DECLINED', 'EXPIRED', 'CLOSED') AND next_ask_at <= statement_timestamp()`,
        set: `next_ask_at = CASE
          WHEN updated_at > clock_timestamp() - interval '5 minutes' THEN clock_timestamp() + interval '10 minutes'
          WHEN updated_at > clock_timestamp() - interval '30 minutes' THEN clock_timestamp() + interval '1 hour'
          ELSE 'infinity' END`,
      }),
      values: [provider, limit],
    });
  }

  /** Releases payments whose provider did not answer: they are due again soon, and this attempt does not count. */
  async putBack(paymentIds: readonly string[]): Promise<void> {
    if (paymentIds.length === 0) return;
    await this.database.query({
      name: 'unanswered-put-back',
      text: `UPDATE payment SET asks = greatest(asks - 1, 0),
          next_ask_at = clock_timestamp() + make_interval(secs => ${putBackSeconds}) WHERE payment_id = ANY($1)`,
      values: [texts(paymentIds)],
    });
  }

  /** Number of open payments that are due, by provider. */
  async waiting(): Promise<Map<string, number>> {
    const rows = await this.database.query<{ provider: string; count: number }>({
      name: 'unanswered-waiting',
      text: `SELECT provider, count(*)::int AS count FROM payment
        WHERE state = 'OPEN' AND next_ask_at <= statement_timestamp() GROUP BY provider`,
    });
    return new Map(rows.map(({ provider, count }) => [provider, count]));
  }
}
