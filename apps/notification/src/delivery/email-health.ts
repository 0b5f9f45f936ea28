import type { NotificationReading } from '@floodgate/contracts';
import { Database, Rate } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { mails, secondsSinceLastSent } from '../channels/mail-metrics.js';
import { currentOutagesSql, deferredSecondsSql } from '../channels/smtp/outage.store.js';
import { pendingOrderMailsSql } from './mail-backlog.job.js';

type EmailReading = NonNullable<NotificationReading['email']>;

interface EmailRow extends Pick<EmailReading, 'deferredSeconds' | 'error' | 'outages'> {
  count: number;
  ageSeconds: number;
  untriedSeconds: number;
}

/** Measures whether order emails are getting out. */
@Injectable()
export class EmailHealth {
  private readonly sent = new Rate();

  constructor(private readonly database: Database) {}

  sentPerSecond(): Promise<number | null> {
    return this.sent.ofCounter(mails, { outcome: 'sent' });
  }

  async read(): Promise<EmailReading> {
    const [row] = await this.database.observe<EmailRow>(emailSql);
    const { count, ageSeconds, untriedSeconds, ...server } = row!;
    return {
      backlog: { count, ageSeconds },
      stuckSeconds: Math.min(untriedSeconds, secondsSinceLastSent()),
      ...server,
    };
  }
}

/** An email that has failed may be retried for days because of its recipient, so only untried ones show that sending is stuck. */
const emailSql = `
SELECT coalesce(sum(mails), 0)::int AS count, coalesce(extract(epoch FROM clock_timestamp() - min(since)), 0)::float8 AS "ageSeconds",
  coalesce(extract(epoch FROM clock_timestamp() - min(since) FILTER (WHERE NOT has_failed)), 0)::float8 AS "untriedSeconds",
  (${deferredSecondsSql}) AS "deferredSeconds", mode() WITHIN GROUP (ORDER BY last_error) AS error,
  (SELECT coalesce(json_agg(json_build_object(
    'stream', stream, 'seconds', extract(epoch FROM clock_timestamp()) - "sinceMs" / 1000.0)), '[]') FROM (${currentOutagesSql}) AS known) AS outages
FROM (${pendingOrderMailsSql}) AS orders WHERE waits_for_buyer IS NOT TRUE`;
