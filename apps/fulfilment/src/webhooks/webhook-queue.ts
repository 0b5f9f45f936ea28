import { BacklogGauges, backOffDelay, Database, leaseSql, numbers, texts } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { StoredEvent } from '../events/event.store.js';
import type { Sealed } from './webhook-secrets.js';
import type { Sent } from './webhook-sender.js';

/** A webhook that this instance sends to. `failures`: how often in sequence its server has accepted nothing. */
export interface DueWebhook extends Sealed {
  url: string;
  types: string[] | null;
  position: number;
  failures: number;
}

/** An event to send. `attempts`: how often it was refused. */
export interface DueEvent extends StoredEvent {
  attempts: number;
}

/** The events of one round. `position`: that of the webhook after it. `isMore`: further ones could be sent at once. */
export interface Round {
  events: DueEvent[];
  position: number;
  isMore: boolean;
}

/** Longer than a round can take: 20 events, 5 at once, each for at most 10 s. */
const leaseSeconds = 60;
const eventsMax = 20;
/** A server that accepts nothing is tried with this many events. */
const eventsWhileFailing = 3;
/** With more refused events than this, a webhook gets no newer ones until one is accepted or skipped. */
const refusedMax = 100;
/** The most events that one round passes by because the webhook does not want their types. */
const readMax = 500;
const backOff = [5, 600] as const;

/** Which events are due for which webhook. One instance at a time sends to a webhook. */
@Injectable()
export class WebhookQueue {
  private readonly gauges = new BacklogGauges(
    {
      waiting: [
        'floodgate_webhook_events_refused',
        "Events that merchants' servers have refused, and that are tried again.",
      ],
      oldestSeconds: [
        'floodgate_webhook_refusing_seconds',
        "Age of the oldest refusal of an event that a merchant's server has not accepted yet.",
      ],
    },
    () => this.refused(),
  );

  constructor(private readonly database: Database) {}

  async takeDue(limit: number): Promise<DueWebhook[]> {
    await this.gauges.measure();
    return this.database.query<DueWebhook>({
      name: 'webhook-take-due',
      text: leaseSql({
        table: 'webhook',
        key: ['merchant_no', 'name'],
        due: 'coalesce(leased_until, due_at) <= clock_timestamp()',
        orderBy: 'coalesce(leased_until, due_at)',
        limit: '$1',
        set: `leased_until = clock_timestamp() + interval '${leaseSeconds} seconds', due_at = 'infinity'`,
        returning: 't.merchant_no AS "merchantNo", t.name, url, types, key_id AS "keyId", sealed, position, failures',
      }),
      values: [limit],
    });
  }

  /** Events that were refused and are due again, then newer ones. */
  async next({ merchantNo, name, position, types, failures }: DueWebhook): Promise<Round> {
    const isFailing = failures > 0;
    const most = isFailing ? eventsWhileFailing : eventsMax;
    const refused = await this.database.query<DueEvent & { isDue: boolean }>({
      name: 'webhook-refused',
      text: `SELECT e.number, e.type, e.at, e.subject, f.attempts, $3 OR f.next_attempt_at <= clock_timestamp() AS "isDue"
        FROM webhook_failure f JOIN event e USING (merchant_no, number) WHERE f.merchant_no = $1 AND f.name = $2
          AND f.state = 'WAITING' ORDER BY f.number`,
      values: [merchantNo, name, isFailing],
    });
    const events: DueEvent[] = refused.filter(({ isDue }) => isDue).slice(0, most);
    const room = Math.min(most - events.length, refusedMax - refused.length);
    if (room <= 0) return { events, position, isMore: events.length > 0 };
    const seen = await this.database.query<StoredEvent>({
      name: 'webhook-events',
      text: `SELECT number, type, at, subject FROM event WHERE merchant_no = $1 AND number > $2 ORDER BY number LIMIT ${readMax}`,
      values: [merchantNo, position],
    });
    const wanted = seen.filter(({ type }) => types === null || types.includes(type));
    events.push(...wanted.slice(0, room).map((event) => ({ ...event, attempts: 0 })));
    // The next wanted event that finds no room is the first of the next round.
    const reached = wanted[room] ? wanted[room].number - 1 : (seen.at(-1)?.number ?? position);
    return { events, position: reached, isMore: wanted.length > room || seen.length === readMax };
  }

  /** Ends a round. An event is tried for three days, counted from its time or from the wish to get it again. */
  async finish(webhook: DueWebhook, { events, position, isMore }: Round, sent: readonly Sent[]): Promise<void> {
    const key = [webhook.merchantNo, webhook.name];
    const results = events.map((event, index) => ({ ...event, ...sent[index]! }));
    const accepted = results.filter(({ isAccepted }) => isAccepted);
    const refused = results.filter(({ isAccepted }) => !isAccepted);
    // A server that refuses only events that it has refused before may accept others.
    const isFailing = accepted.length === 0 && refused.some(({ attempts }) => attempts === 0 || webhook.failures > 0);
    const isBack = webhook.failures > 0 && !isFailing;
    const failures = isFailing ? webhook.failures + 1 : 0;
    const waitSeconds = isFailing ? backOffDelay(failures, ...backOff) : 0;
    const continues = isFailing || isBack || (isMore && (accepted.length > 0 || results.length === 0));
    await this.database.transaction(async (tx) => {
      const [known] = await tx.query('SELECT FROM webhook WHERE merchant_no = $1 AND name = $2 FOR UPDATE', key);
      if (!known) return;
      if (accepted.some(({ attempts }) => attempts > 0))
        await tx.query(
          `UPDATE webhook_failure SET state = 'ACCEPTED' WHERE merchant_no = $1 AND name = $2 AND number = ANY ($3::bigint[])`,
          [...key, numbers(accepted.map(({ number }) => number))],
        );
      if (isBack)
        await tx.query(
          `UPDATE webhook_failure SET next_attempt_at = clock_timestamp() WHERE merchant_no = $1 AND name = $2 AND state = 'WAITING'`,
          key,
        );
      if (refused.length > 0) await tx.query(refusedSql, [...key, ...columnsOf(refused)]);
      await tx.query(
        `UPDATE webhook w SET position = CASE WHEN position = $3 THEN $4 ELSE position END, failures = $5, leased_until = NULL,
           accepted = accepted + $6::int, accepted_at = CASE WHEN $6::int > 0 THEN clock_timestamp() ELSE accepted_at END,
           due_at = least(due_at, CASE WHEN $7 THEN clock_timestamp() + make_interval(secs => $8) ELSE
             (SELECT min(next_attempt_at) FROM webhook_failure f WHERE f.merchant_no = $1 AND f.name = $2 AND state = 'WAITING') END)
         WHERE merchant_no = $1 AND name = $2`,
        [...key, webhook.position, position, failures, accepted.length, continues, waitSeconds],
      );
    });
  }

  /** Ends a round that sent nothing, because the events could not be read. */
  async putOff({ merchantNo, name }: DueWebhook): Promise<void> {
    await this.database.query(
      `UPDATE webhook SET leased_until = NULL, due_at = clock_timestamp() + interval '${backOff[0]} seconds'
       WHERE merchant_no = $1 AND name = $2`,
      [merchantNo, name],
    );
  }

  private async refused(): Promise<{ count: number; oldestSeconds: number }> {
    const [row] = await this.database.query<{ count: number; oldestSeconds: number }>(
      `SELECT count(*)::int AS count, coalesce(extract(epoch FROM clock_timestamp() - min(first_failed_at)), 0)::float8 AS "oldestSeconds"
       FROM webhook_failure WHERE state = 'WAITING'`,
    );
    return row!;
  }
}

const refusedSql = `INSERT INTO webhook_failure AS f (merchant_no, name, number, state, next_attempt_at, status, answer)
  SELECT $1, $2, n.number, CASE WHEN greatest(n.at, w.again_at) < clock_timestamp() - interval '3 days' THEN 'SKIPPED' ELSE 'WAITING' END,
    clock_timestamp() + make_interval(secs => n.wait), n.status, n.answer
  FROM unnest($3::bigint[], $4::timestamptz[], $5::float8[], $6::int[], $7::text[]) AS n (number, at, wait, status, answer), webhook w
  WHERE w.merchant_no = $1 AND w.name = $2
  ON CONFLICT (merchant_no, name, number) DO UPDATE SET state = excluded.state, attempts = f.attempts + 1,
    next_attempt_at = excluded.next_attempt_at,
    status = excluded.status, answer = excluded.answer, failed_at = clock_timestamp()`;

const columnsOf = (refused: readonly (DueEvent & Sent)[]): unknown[] => [
  numbers(refused.map(({ number }) => number)),
  refused.map(({ at }) => at),
  refused.map(({ attempts, waitSeconds }) =>
    Math.max(backOffDelay(attempts + 1, ...backOff), Math.min(waitSeconds, backOff[1])),
  ),
  refused.map(({ status }) => status),
  texts(refused.map(({ answer }) => answer)),
];
