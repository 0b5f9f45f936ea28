import { hash } from 'node:crypto';
import type { ProviderWebhook } from '@floodgate/payment-providers';
import { numbers, texts, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { columnsOf } from '../../common/columns-of.js';

/** A webhook and the provider that sent it. */
export interface ReceivedWebhook {
  provider: string;
  notice: ProviderWebhook;
}

/** The webhooks that are not mere repetitions. */
export interface SortedWebhooks<T extends ReceivedWebhook> {
  fresh: T[];
  /** The event was recorded before with other content: one of the two is wrong, and the first one counts. */
  altered: T[];
}

interface Recorded {
  provider: string;
  eventId: string;
  /** Null in rows of the first release, which kept every body. */
  facts: string | null;
  body: ProviderWebhook | null;
}

/** The outcome of nearly all webhooks. Their rows are complete when they are inserted, and get no body. */
const usualOutcome = 'mark-paid';

/** The inbox: stores each webhook once, with its outcome. A payment that we read at the provider counts as a webhook too. */
@Injectable()
export class PaymentEventStore {
  /** Records new webhooks, each once. Waits for transactions that are recording the same ones. */
  async receive<T extends ReceivedWebhook>(tx: Transaction, received: readonly T[]): Promise<SortedWebhooks<T>> {
    const fresh = await this.recordNew(tx, received);
    const known = received.filter((one) => !fresh.includes(one));
    if (known.length === 0) return { fresh, altered: [] };
    const first = await this.read(tx, known);
    const altered = known.filter((one) => factsOf(one.notice) !== first.get(nameOf(one)));
    await this.noteAltered(tx, altered);
    return { fresh, altered };
  }

  /** Every webhook that {@link receive} returned as fresh needs an outcome. */
  async noteOutcomes(tx: Transaction, outcomes: ReadonlyMap<ReceivedWebhook, string>): Promise<void> {
    const unusual = [...outcomes].filter(([, outcome]) => outcome !== usualOutcome);
    if (unusual.length === 0) return;
    const received = unusual.map(([one]) => one);
    await tx.query({
      name: 'payment-event-outcome',
      text: `UPDATE payment_event e SET outcome = n.outcome, body = n.body
        FROM unnest($1::text[], $2::text[], $3::text[], $4::jsonb[]) AS n (provider, event_id, outcome, body)
        WHERE e.provider = n.provider AND e.event_id = n.event_id`,
      values: [
        texts(received.map(({ provider }) => provider)),
        texts(received.map(({ notice }) => notice.id)),
        texts(unusual.map(([, outcome]) => outcome)),
        texts(received.map(({ notice }) => JSON.stringify(notice))),
      ],
    });
  }

  private async recordNew<T extends ReceivedWebhook>(tx: Transaction, received: readonly T[]): Promise<T[]> {
    const webhooks = received.map(({ notice }) => notice);
    const rows = await tx.query<{ provider: string; eventId: string }>({
      name: 'payment-event-insert',
      text: `INSERT INTO payment_event (provider, event_id, payment_id, type, amount, facts, outcome)
        SELECT n.*, '${usualOutcome}'
        FROM unnest($1::text[], $2::text[], $3::text[], $4::text[], $5::bigint[], $6::uuid[]) AS n
        ON CONFLICT DO NOTHING RETURNING provider, event_id AS "eventId"`,
      values: [
        texts(received.map(({ provider }) => provider)),
        ...columnsOf(webhooks, 'id', 'paymentId', 'type'),
        numbers(webhooks.map((n) => n.amount.amount)),
        texts(webhooks.map(factsOf)),
      ],
    });
    const recorded = new Set(rows.map(({ provider, eventId }) => `${provider}/${eventId}`));
    // delete(), because the same webhook may be in the batch twice.
    return received.filter((one) => recorded.delete(nameOf(one)));
  }

  private async read(tx: Transaction, received: readonly ReceivedWebhook[]): Promise<Map<string, string>> {
    const rows = await tx.query<Recorded>({
      name: 'payment-event-read',
      text: `SELECT e.provider, e.event_id AS "eventId", e.facts::text AS facts, e.body FROM payment_event e
        JOIN (SELECT DISTINCT * FROM unnest($1::text[], $2::text[])) AS n (provider, event_id) USING (provider, event_id)`,
      values: [texts(received.map(({ provider }) => provider)), texts(received.map(({ notice }) => notice.id))],
    });
    return new Map(rows.map((row) => [`${row.provider}/${row.eventId}`, row.facts ?? factsOf(row.body!)]));
  }

  /** Counts altered webhooks and keeps the last differing body, so that people can see what the provider says now. */
  private async noteAltered(tx: Transaction, received: readonly ReceivedWebhook[]): Promise<void> {
    for (const { provider, notice } of received) {
      await tx.query({
        name: 'payment-event-altered',
        text: `UPDATE payment_event SET altered = altered + 1, altered_body = $3, altered_at = clock_timestamp()
          WHERE provider = $1 AND event_id = $2`,
        values: [provider, notice.id, JSON.stringify(notice)],
      });
    }
  }
}

const nameOf = ({ provider, notice }: ReceivedWebhook): string => `${provider}/${notice.id}`;

/** A hash of an event's content, without the time at which the webhook was written, as a UUID: the shortest type of Postgres. */
function factsOf({ type, paymentId, orderId, amount }: ProviderWebhook): string {
  const digest = hash('sha256', JSON.stringify([type, paymentId, orderId, amount.amount, amount.currency]));
  return digest.slice(0, 32).replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}
