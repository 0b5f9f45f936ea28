import type { EventFeed, EventType } from '@floodgate/contracts';
import { Database } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { allFeedsSql, feedTables, wakeSql } from './feed-tables.js';

/** An event as it is stored. `subject` is the id of the order, sale or item. */
export interface StoredEvent {
  number: number;
  type: EventType;
  at: Date;
  subject: string;
  /** In the event of an entry or a reminder, whose subject is its sale. Empty otherwise, and after an erasure or a purge. */
  accountId: string;
}

export type MerchantKey = { merchantId: string } | { merchantNo: number };

/** The most events that get their numbers in one statement. */
const numberedMax = 2_000;

/** The events of each merchant, by their numbers. */
@Injectable()
export class EventStore {
  constructor(private readonly database: Database) {}

  /**
   * Gives numbers to committed events, and makes them due for the merchant's webhooks: at once, or for a server that
   * refuses them in a minute. A merchant's row stays locked until the commit, so a reader never sees a number before a
   * lower one. Returns `more` if further events may be waiting.
   */
  async number(): Promise<'none' | 'all' | 'more'> {
    const [taken] = await this.database.query<{ count: number }>({
      name: 'event-number',
      text: `WITH taken AS (
          DELETE FROM new_event WHERE id = ANY (ARRAY(SELECT id FROM new_event ORDER BY id LIMIT ${numberedMax})) RETURNING *
        ), counted AS (
          UPDATE merchant m SET last_event = m.last_event + t.count FROM (SELECT merchant_no, count(*) AS count FROM taken GROUP BY 1) AS t
          WHERE m.merchant_no = t.merchant_no RETURNING m.merchant_no, m.last_event - t.count AS before
        ), numbered AS (
          INSERT INTO event (merchant_no, number, at, type, subject)
          SELECT t.merchant_no, c.before + row_number() OVER (PARTITION BY t.merchant_no ORDER BY t.id), t.at, t.type, t.subject
          FROM taken t JOIN counted c USING (merchant_no)
        ), woken AS (
          UPDATE webhook w SET due_at = ${wakeSql}
          FROM counted c WHERE w.merchant_no = c.merchant_no
        ) SELECT count(*) AS count FROM taken HAVING count(*) > 0`,
      values: [],
    });
    if (!taken) return 'none';
    return taken.count < numberedMax ? 'all' : 'more';
  }

  /** How many events a merchant has had, in all feeds. */
  async count(merchant: MerchantKey): Promise<number> {
    const [row] = await this.database.query<{ count: number }>({
      name: 'event-count',
      text: `SELECT coalesce(sum(last_event), 0)::bigint AS count FROM ${allFeedsSql} AS f
        WHERE f.merchant_no = coalesce($1, (SELECT merchant_no FROM merchant WHERE merchant_id = $2))`,
      values: 'merchantNo' in merchant ? [merchant.merchantNo, null] : [null, merchant.merchantId],
    });
    return row!.count;
  }

  /** The next events of a merchant, and the number of the last one. Both are read at the same moment. */
  async after(
    merchantId: string,
    feed: EventFeed,
    after: number,
    limit: number,
  ): Promise<{ last: number; events: StoredEvent[] }> {
    const tables = feedTables[feed];
    const rows = await this.database.query<StoredEvent & { last: number }>({
      name: `${tables.event}-after`,
      text: `SELECT f.last_event AS last, ${tables.eventColumns} FROM ${allFeedsSql} AS f LEFT JOIN LATERAL (
          SELECT * FROM ${tables.event} e WHERE e.${tables.key} = f.feed_no AND e.number > $2 ORDER BY e.number LIMIT $3
        ) AS e ON true
        WHERE f.merchant_no = (SELECT merchant_no FROM merchant WHERE merchant_id = $1) AND f.feed = $4 ORDER BY e.number`,
      values: [merchantId, after, limit, feed],
    });
    return {
      last: rows[0]?.last ?? 0,
      events: rows.filter(({ number }) => number !== null).map(({ last: _last, ...event }) => event),
    };
  }
}
