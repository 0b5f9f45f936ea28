import { reminderLeavesByMs } from '@floodgate/contracts';
import { Database, Job } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import {
  mailOldestSeconds,
  mailRateLimit,
  mailServerDown,
  mailsWaiting,
  mailsWithoutAddress,
  remindersDropped,
} from '../channels/mail-metrics.js';
import { Mailer } from '../channels/mailer.js';
import { mailStreams, OutageStore } from '../channels/smtp/outage.store.js';
import { isPendingIn } from './buyer-message.store.js';

export interface MailBacklog {
  orders: number;
  withoutAddress: number;
  oldestSeconds: number;
  queueMails: number;
  reminders: number;
  remindersDropped: number;
  raffles: number;
}

/** Measures the email backlog for the metrics. Without a mail server, the backlog's gauges have no values. */
@Injectable()
export class MailBacklogJob {
  constructor(
    private readonly database: Database,
    private readonly mailer: Mailer,
    private readonly outages: OutageStore,
  ) {}

  @Job({ name: 'mail-backlog', everyMs: 15_000, atStart: true })
  async run(): Promise<void> {
    const rates = await Promise.all(mailStreams.map((stream) => this.mailer.perSecond(stream)));
    mailRateLimit.read = () => mailStreams.map((stream, at) => [{ stream }, rates[at] ?? 0]);
    if (!this.mailer.configured) return;
    const down = new Set((await this.outages.current()).map(({ stream }) => stream));
    mailServerDown.read = () => mailStreams.map((stream) => [{ stream }, Number(down.has(stream))]);
    const backlog = await this.measure();
    mailsWaiting.read = () => [
      [{ queue: 'orders' }, backlog.orders],
      [{ queue: 'waiting-line' }, backlog.queueMails],
      [{ queue: 'reminders' }, backlog.reminders],
      [{ queue: 'raffles' }, backlog.raffles],
    ];
    mailOldestSeconds.read = () => [[{}, backlog.oldestSeconds]];
    mailsWithoutAddress.read = () => [[{}, backlog.withoutAddress]];
    remindersDropped.read = () => [[{}, backlog.remindersDropped]];
  }

  async measure(): Promise<MailBacklog> {
    const [backlog] = await this.database.query<MailBacklog>({ name: 'mail-backlog', text: backlogSql, values: [] });
    return backlog!;
  }
}

const tooLateSql = `statement_timestamp() + interval '${reminderLeavesByMs} milliseconds'`;

/** Grouped by order, because the later mails of an order wait for the first, and have no problem of their own. */
export const pendingOrderMailsSql = `
SELECT count(*) AS mails, min(coalesce(resent_at, created_at)) AS since, bool_or(problem = 'no-address') AS lacks_address,
  bool_or(problem IN ('no-address', 'mailbox-unavailable')) AS waits_for_buyer, bool_or(problem IS NOT NULL) AS has_failed,
  min(last_error) AS last_error
FROM buyer_message WHERE ${isPendingIn('transactional')} GROUP BY rid`;

const backlogSql = `
WITH orders AS (${pendingOrderMailsSql}), lists AS (
  SELECT s.opens_at <= ${tooLateSql} AS is_late,
    (SELECT count(*) FROM reminder r WHERE r.sale_id = s.sale_id AND r.channel = 'email' AND r.state = 'waiting' AND NOT r.is_stopped) AS mails
  FROM digest_sale s WHERE s.opens_at > statement_timestamp() - interval '1 hour'
    AND (s.state IN ('APPROVED', 'ARMED') OR s.state = 'ENDED' AND s.opens_at <= statement_timestamp())
)
SELECT coalesce(sum(mails), 0)::int AS orders, coalesce(sum(mails) FILTER (WHERE lacks_address), 0)::int AS "withoutAddress",
  coalesce(extract(epoch FROM clock_timestamp() - min(since) FILTER (WHERE waits_for_buyer IS NOT TRUE)), 0)::float8 AS "oldestSeconds",
  (SELECT count(*)::int FROM buyer_message WHERE ${isPendingIn('bulk')})
    + (SELECT count(*)::int FROM waitlist_mail WHERE state = 'waiting')
    + (SELECT count(*)::int FROM queue_mail WHERE state = 'waiting') AS "queueMails",
  (SELECT coalesce(sum(mails), 0)::int FROM lists WHERE NOT is_late) AS reminders,
  (SELECT coalesce(sum(mails), 0)::int FROM lists WHERE is_late) AS "remindersDropped",
  (SELECT count(*)::int FROM raffle_mail WHERE state = 'waiting') AS raffles
FROM orders`;
