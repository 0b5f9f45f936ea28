import { hash } from 'node:crypto';
import type { ProviderNotice } from '@floodgate/payment-providers';
import { numbers, texts, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { columnsOf } from '../../common/columns-of.js';

/** A notice and the provider that sent it. */
export interface ReceivedNotice {
  provider: string;
  notice: ProviderNotice;
}

/** The notices that are not mere repetitions. */
export interface SortedNotices<T extends ReceivedNotice> {
  fresh: T[];
  /** The event was recorded before with other content: one of the two is wrong, and the first one counts. */
  altered: T[];
}

interface Recorded {
  provider: string;
  eventId: string;
  /** Null in rows of the first release, which kept every body. */
  facts: string | null;
  body: ProviderNotice;
}

/** The outcome of nearly all notices. Their rows are complete when they are inserted. */
const usualOutcome = 'mark-paid';
/**
 * Stored instead of the body if the outcome is the usual one, because the payment's row has the same data. The first
 * release reads bodies. If it runs again, it reports a repeated notice with this body as altered.
 */
const noBody = '{"amount":{}}';

/** The inbox: stores each notice once, with its outcome. A payment that we read at the provider counts as a notice too. */
@Injectable()
export class PaymentEventStore {
  /** Records new notices, each once. Waits for transactions that are recording the same ones. */
  async receive<T extends ReceivedNotice>(tx: Transaction, received: readonly T[]): Promise<SortedNotices<T>> {
    const fresh = await this.recordNew(tx, received);
    const known = received.filter((one) => !fresh.includes(one));
    if (known.length === 0) return { fresh, altered: [] };
    const first = await this.read(tx, known);
    const altered = known.filter((one) => factsOf(one.notice) !== first.get(nameOf(one)));
    await this.noteAltered(tx, altered);
    return { fresh, altered };
  }

  /** Every notice that {@link receive} returned as fresh needs an outcome. */
  async noteOutcomes(tx: Transaction, outcomes: ReadonlyMap<ReceivedNotice, string>): Promise<void> {
    const unusual = [...outcomes].filter(([, outcome]) => outcome !== usualOutcome);
    if (unusual.length === 0) return;
    const received = unusual.map(([one]) => one);
    await tx.query({
      name: 'payment-event-outcome',
      text: `UPDATE payment_event e SET outcome = n.outcome, body = n.body FROM unnest($1::text[], $2::text[], $3::text[], $4::jsonb[]) AS n (provider, event_id, outcome, body)
        WHERE e.provider = n.provider AND e.event_id = n.event_id`,
      values: [
        texts(received.map(({ provider }) => provider)),
        texts(received.map(({ notice }) => notice.id)),
        texts(unusual.map(([, outcome]) => outcome)),
        texts(received.map(({ notice }) => JSON.stringify(notice))),
      ],
    });
  }

  private async recordNew<T extends ReceivedNotice>(tx: Transaction, received: readonly T[]): Promise<T[]> {
    const notices = received.map(({ notice }) => notice);
    const rows = await tx.query<{ provider: string; eventId: string }>({
      name: 'payment-event-insert',
      text: `INSERT INTO payment_event (provider, event_id, payment_id, type, amount, facts, body, outcome)
        SELECT n.*, '${noBody}', '${usualOutcome}' FROM unnest($1::text[], $2::text[], $3::text[], $4::text[], $5::bigint[], $6::uuid[]) AS n
        ON CONFLICT DO NOTHING RETURNING provider, event_id AS "eventId"`,
      values: [
        texts(received.map(({ provider }) => provider)),
        ...columnsOf(notices, 'id', 'paymentId', 'type'),
        numbers(notices.map((n) => n.amount.amount)),
        texts(notices.map(factsOf)),
      ],
    });
    const recorded = new Set(rows.map(({ provider, eventId }) => `${provider}/${eventId}`));
    // delete(), because the same notice may be in the batch twice.
    return received.filter((one) => recorded.delete(nameOf(one)));
  }

  private async read(tx: Transaction, received: readonly ReceivedNotice[]): Promise<Map<string, string>> {
    const rows = await tx.query<Recorded>({
      name: 'payment-event-read',
      text: `SELECT e.provider, e.event_id AS "eventId", e.facts::text AS facts, e.body FROM payment_event e
        JOIN (SELECT DISTINCT * FROM unnest($1::text[], $2::text[])) AS n (provider, event_id) USING (provider, event_id)`,
      values: [texts(received.map(({ provider }) => provider)), texts(received.map(({ notice }) => notice.id))],
    });
    return new Map(rows.map((row) => [`${row.provider}/${row.eventId}`, row.facts ?? factsOf(row.body)]));
  }

  /** Counts altered notices and keeps the last differing body, so that people can see what the provider says now. */
  private async noteAltered(tx: Transaction, received: readonly ReceivedNotice[]): Promise<void> {
    for (const { provider, notice } of received) {
      await tx.query({
        name: 'payment-event-altered',
        text: `UPDATE payment_event SET altered = altered + 1, altered_body = $3, altered_at = clock_timestamp() WHERE provider = $1 AND event_id = $2`,
        values: [provider, notice.id, JSON.stringify(notice)],
      });
    }
  }
}

const nameOf = ({ provider, notice }: ReceivedNotice): string => `${provider}/${notice.id}`;

/** A hash of an event's content, without the time at which the notice was written, as a UUID: the shortest type of Postgres. */
function factsOf({ type, paymentId, orderId, amount }: ProviderNotice): string {
  const digest = hash('sha256', JSON.stringify([type, paymentId, orderId, amount.amount, amount.currency]));
  return digest.slice(0, 32).replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}
