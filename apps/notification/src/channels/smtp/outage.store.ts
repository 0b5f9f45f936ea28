import { createLogger, Database } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { TemporaryKind } from './smtp-failure.js';

/** `bulk`: the same mail to many buyers. `transactional`: all other mails. The two may share a server, but each has its own outages. */
export const mailStreams = ['transactional', 'bulk'] as const;
export type MailStream = (typeof mailStreams)[number];

export interface Outage {
  stream: MailStream;
  /** When emails stopped getting through, which can be earlier than the outage was declared. */
  sinceMs: number;
  /** The codes of the last failure. */
  lastError: string;
}

/** `open`: mails may leave. `probe`: one mail may try whether the outage is over. `closed`: all mails wait. */
export type Admission = 'open' | 'probe' | 'closed';

/** An outage ends with the first accepted mail, or if no failure renews it. Three probes fit into this time. */
const isCurrent = "failed_at > statement_timestamp() - interval '45 seconds'";
/** The pause between two probes is as long as the outage so far, within these bounds. */
const pauseSql = (since: string): string =>
  `least(greatest(statement_timestamp() - ${since}, interval '2 seconds'), interval '15 seconds')`;
/** How often accepted mails end an outage that only another instance has seen. */
const endEveryMs = 1_000;

/** The outages of the mail servers: a circuit breaker that all instances share. `OutageDetector` starts and ends them. */
@Injectable()
export class OutageStore {
  private readonly log = createLogger('mail');
  private readonly endedAtMs = new Map<MailStream, number>();

  constructor(private readonly database: Database) {}

  current(): Promise<Outage[]> {
    return this.database.query<Outage>({ name: 'mail-outages', text: currentOutagesSql, values: [] });
  }

  async isDown(stream: MailStream): Promise<boolean> {
    return (await this.current()).some((outage) => outage.stream === stream);
  }

  /** Whether the server is down, or has begun to fail in a way that will be an outage if it lasts. */
  async isFailing(stream: MailStream): Promise<boolean> {
    return (await this.database.query({ name: 'mail-failing', text: failingSql, values: [stream] })).length > 0;
  }

  /** Whether queued mails may be sent. During an outage, one caller gets `probe` after each pause. */
  async admit(stream: MailStream): Promise<Admission> {
    if (!(await this.isDown(stream))) return 'open';
    this.endedAtMs.delete(stream);
    const probes = await this.database.query(probeSql, [stream]);
    return probes.length > 0 ? 'probe' : 'closed';
  }

  /** The caller had no mail to try, so another one may probe at once. */
  async returnProbe(stream: MailStream): Promise<void> {
    await this.database.query('UPDATE mail_outage SET probe_at = statement_timestamp() WHERE stream = $1', [stream]);
  }

  /** Records a temporary failure. @returns for how many milliseconds these have continued without any instance getting an email through */
  async noteStalled(stream: MailStream, kind: TemporaryKind): Promise<number> {
    const [stall] = await this.database.query<{ stalledMs: number }>(stalledSql, [stream, kind]);
    this.endedAtMs.delete(stream);
    return stall!.stalledMs;
  }

  async noteFailed(stream: MailStream, error: string, downForMs = 0): Promise<void> {
    this.log.warn({ stream }, `mails wait, because the server takes none: ${error}`);
    await this.database.query(failedSql, [stream, error, downForMs]);
    this.endedAtMs.delete(stream);
  }

  async noteAccepted(stream: MailStream): Promise<void> {
    if (performance.now() - (this.endedAtMs.get(stream) ?? -Infinity) < endEveryMs) return;
    this.endedAtMs.set(stream, performance.now());
    const ended = await this.database.query(acceptedSql, [stream]);
    if (ended.length > 0) this.log.info({ stream }, 'the mail server takes mails again');
  }
}

export const currentOutagesSql = `
SELECT stream, (extract(epoch FROM since) * 1000)::bigint AS "sinceMs", last_error AS "lastError" FROM mail_outage WHERE ${isCurrent}`;

/** For how many seconds temporary errors have kept every transactional email from leaving. */
export const deferredSecondsSql = `
SELECT coalesce(extract(epoch FROM statement_timestamp() - min(since)), 0)::float8 FROM mail_stall WHERE stream = 'transactional' AND ${isCurrent}`;

const failingSql = `
SELECT FROM mail_outage WHERE stream = $1 AND ${isCurrent} UNION ALL SELECT FROM mail_stall WHERE stream = $1 AND ${isCurrent}`;

const probeSql = `
UPDATE mail_outage SET probe_at = statement_timestamp() + ${pauseSql('since')}
WHERE stream = $1 AND probe_at <= statement_timestamp() RETURNING stream`;

const acceptedSql = `
WITH stalls AS (DELETE FROM mail_stall WHERE stream = $1)
DELETE FROM mail_outage WHERE stream = $1 RETURNING stream`;

const sinceSql = `CASE WHEN known.${isCurrent} THEN known.since ELSE excluded.since END`;
const stalledSql = `
INSERT INTO mail_stall AS known (stream, kind) VALUES ($1, $2)
ON CONFLICT (stream, kind) DO UPDATE SET since = ${sinceSql}, failed_at = excluded.failed_at
RETURNING extract(epoch FROM failed_at - since)::float8 * 1000 AS "stalledMs"`;

const failedSql = `
INSERT INTO mail_outage AS known (stream, since, failed_at, probe_at, last_error)
VALUES ($1, statement_timestamp() - $3::float8 * interval '1 millisecond', statement_timestamp(),
  statement_timestamp() + ${pauseSql('statement_timestamp()')}, $2)
ON CONFLICT (stream) DO UPDATE SET since = ${sinceSql}, failed_at = excluded.failed_at, last_error = excluded.last_error,
  probe_at = statement_timestamp() + ${pauseSql(sinceSql)}`;
