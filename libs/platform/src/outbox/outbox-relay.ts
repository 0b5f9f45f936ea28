import { fallbackMessages, type Backlog, type MessageName } from '@floodgate/contracts';
import { Injectable, Logger, type OnApplicationBootstrap } from '@nestjs/common';
import { Batcher } from '../batching/batcher.js';
import { crashPoint } from '../crash-points.js';
import { PublishError, errorText } from '../errors.js';
import { Job } from '../jobs/job.decorator.js';
import { Jobs } from '../jobs/jobs.js';
import { isWholeByHttp } from '../messaging/fallback/fallback.js';
import { Publisher } from '../messaging/publish/publisher.js';
import { Database, type Transaction } from '../postgres/database.js';
import { outboxMessages, outboxOldest } from '../telemetry/metrics.js';
import { aside } from '../telemetry/work.js';
import { Outbox } from './outbox.js';

const batchMax = 200;
const beatMs = 1_000;
// Shorter than the time-out of idle transactions: the rows stay locked until their confirms arrive.
const confirmMs = 4_000;
/** The rows are counted only if they wait, because a count reads them all. */
const countedFromSeconds = 5;
/** Even an idle relay measures its backlog every five seconds, so an older measurement means that it can't. */
const backlogValidMs = 15_000;

/** In a rush, the commits of 150 ms share a run: one transaction, and one write to the broker's disk. */
const together = { sizeMax: 64, batchesInFlightMax: 1, paceMs: () => 50, rushPaceMs: () => 150 };

const columns = 'id, message_id, name, body, occurred_at, request_id, traceparent';

interface Row {
  id: number;
  message_id: string;
  name: MessageName;
  body: string;
  occurred_at: Date;
  request_id: string | null;
  traceparent: string | null;
}

/**
 * Publishes the rows of the outbox. It looks for all rows instead of `id > last`, because a transaction with a lower id may commit later.
 * Several relays share the work: each skips the rows that another has locked.
 */
@Injectable()
export class OutboxRelay implements OnApplicationBootstrap {
  private readonly logger = new Logger('OutboxRelay');
  private measuredAtMs = Number.NEGATIVE_INFINITY;
  private measured = { atMs: Number.NEGATIVE_INFINITY, count: 0, ageSeconds: 0 };
  /** Without the broker, rows that wait for it pile up. So only one run a second reads them all, and the others read the newer rows. */
  private readonly scan = { afterId: 0, begunAtMs: Number.NEGATIVE_INFINITY };
  /** Rows that some consumers have got by HTTP. They stay until the broker takes them for the others. */
  private readonly posted = new Set<number>();

  constructor(
    private readonly database: Database,
    private readonly publisher: Publisher,
    private readonly outbox: Outbox,
    private readonly jobs: Jobs,
  ) {}

  onApplicationBootstrap(): void {
    const wakeUps = new Batcher<null, null>((commits) => {
      this.jobs.wake('outbox-relay');
      return Promise.resolve(commits);
    }, together);
    this.outbox.onWake(() => void aside(() => wakeUps.request(null)));
  }

  /** The messages that are held up, which leaves out those just passing through. Null without a recent measurement. */
  get backlog(): Backlog | null {
    const { atMs, count, ageSeconds } = this.measured;
    return performance.now() - atMs < backlogValidMs ? { count, ageSeconds: count > 0 ? ageSeconds : 0 } : null;
  }

  /** The number of messages without a confirm. */
  async pending(): Promise<number> {
    const [row] = await this.database.query<{ count: number }>('SELECT count(*) AS count FROM outbox');
    return row?.count ?? 0;
  }

  /**
   * A commit of a message starts a run, at once if it comes alone. The regular runs publish messages that another instance has left, for example in a
   * crash.
   */
  @Job({ name: 'outbox-relay', everyMs: beatMs, watches: ['outbox'], atStart: true, stopsLast: true })
  async relay(stopping: AbortSignal): Promise<boolean> {
    if (performance.now() - this.scan.begunAtMs >= beatMs)
      Object.assign(this.scan, { afterId: 0, begunAtMs: performance.now() });
    let left = await this.relayNext();
    while (left === 'more' && !stopping.aborted) left = await this.relayNext();
    if (!stopping.aborted) await this.measure();
    return left === 'stuck';
  }

  /** @returns `more`: there are probably more rows; `stuck`: the broker does not accept them now */
  private async relayNext(): Promise<'empty' | 'more' | 'stuck'> {
    const { transport } = this.publisher.fallback;
    if (transport === 'http') return this.relayBatch('http');
    // Without a connection there is no need to lock rows.
    if (transport === 'none' || this.publisher.state !== 'up') return 'stuck';
    this.posted.clear();
    return this.relayBatch('broker');
  }

  private relayBatch(transport: 'broker' | 'http'): Promise<'empty' | 'more' | 'stuck'> {
    return this.database.transaction(
      async (tx) => {
        const rows = await (transport === 'http' ? this.takeForHttp(tx) : this.take(tx));
        if (rows.length === 0) return 'empty';
        crashPoint('outbox.before-publish');
        const results = await Promise.allSettled(
          rows.map((row) =>
            transport === 'http' && !isWholeByHttp(row.name) ? this.postCopy(row) : this.publish(row),
          ),
        );
        crashPoint('outbox.after-publish');
        tx.afterCommit(() => crashPoint('outbox.after-commit'));
        const ids = (wanted: (result: PromiseSettledResult<void>) => boolean) =>
          rows.filter((_, index) => wanted(results[index]!)).map(({ id }) => id);
        const confirmed = ids((result) => result.status === 'fulfilled');
        const refused = ids((result) => result.status === 'rejected' && isOwnFailure(result.reason));
        const done = confirmed.filter((id) => !this.posted.has(id));
        if (done.length > 0)
          await tx.query({ name: 'outbox-delete', text: 'DELETE FROM outbox WHERE id = ANY($1)' }, [done]);
        if (refused.length > 0) await this.postpone(tx, refused);
        const failure = results.find((result) => result.status === 'rejected');
        if (failure)
          this.logger.warn(
            `${rows.length - confirmed.length} of ${rows.length} not published: ${errorText(failure.reason)}`,
          );
        if (confirmed.length + refused.length < rows.length) return 'stuck';
        return rows.length === batchMax ? 'more' : 'empty';
      },
      { attemptsMax: 1 },
    );
  }

  private take(tx: Transaction): Promise<Row[]> {
    return tx.query<Row>({
      name: 'outbox-take',
      text: `SELECT ${columns} FROM outbox WHERE next_at <= statement_timestamp()
        ORDER BY id LIMIT ${batchMax} FOR UPDATE SKIP LOCKED`,
    });
  }

  private async takeForHttp(tx: Transaction): Promise<Row[]> {
    const rows = await tx.query<Row>({
      name: 'outbox-take-for-http',
      text: `SELECT ${columns} FROM outbox WHERE id > $1 AND name = ANY($2) AND id <> ALL($3) AND next_at <= statement_timestamp()
        ORDER BY id LIMIT ${batchMax} FOR UPDATE SKIP LOCKED`,
      values: [this.scan.afterId, fallbackMessages, [...this.posted]],
    });
    this.scan.afterId = rows.at(-1)?.id ?? this.scan.afterId;
    return rows;
  }

  private async postCopy({ id, name, body, message_id: messageId, occurred_at: occurredAt }: Row): Promise<void> {
    const envelope = { messageId, occurredAtMs: occurredAt.getTime(), attempt: 1 };
    await this.publisher.fallback.deliver(name, body, envelope, confirmMs);
    this.posted.add(id);
  }

  private publish(row: Row): Promise<void> {
    const { name, body, message_id: messageId, occurred_at: occurredAt, request_id: requestId, traceparent } = row;
    const origin = { ...(requestId === null ? {} : { requestId }), ...(traceparent === null ? {} : { traceparent }) };
    return this.publisher.publishJson(name, body, {
      messageId,
      occurredAtMs: occurredAt.getTime(),
      timeoutMs: confirmMs,
      origin,
    });
  }

  /** Delays messages that are themselves at fault, so that they do not block the others. */
  private async postpone(tx: Transaction, ids: number[]): Promise<void> {
    await tx.query(
      `UPDATE outbox SET failures = failures + 1,
         next_at = clock_timestamp() + least(250 * 2 ^ least(failures, 10), 30000) * interval '1 millisecond'
       WHERE id = ANY($1)`,
      [ids],
    );
  }

  private async measure(): Promise<void> {
    if (performance.now() - this.measuredAtMs < beatMs) return;
    this.measuredAtMs = performance.now();
    const [row] = await this.database.query<{ seconds: number | null }>({
      name: 'outbox-oldest',
      text: 'SELECT extract(epoch FROM clock_timestamp() - occurred_at)::float8 AS seconds FROM outbox ORDER BY id LIMIT 1',
    });
    const seconds = Math.max(0, row?.seconds ?? 0);
    outboxOldest.set(seconds);
    const count = seconds < countedFromSeconds ? 0 : await this.pending();
    outboxMessages.set(count);
    this.measured = { atMs: performance.now(), count, ageSeconds: seconds };
  }
}

/** Whether the message itself is at fault (no queue is bound, or the broker rejected it), and not the connection. */
const isOwnFailure = (error: unknown): boolean =>
  !(error instanceof PublishError) || error.code === 'UNROUTABLE' || error.code === 'NACKED';
