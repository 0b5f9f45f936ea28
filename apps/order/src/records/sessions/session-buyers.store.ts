import { Database } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';

/** Reads who has bought in the sessions of an activity, apart from the session `saleId`. */
@Injectable()
export class SessionBuyersStore {
  constructor(private readonly database: Database) {}

  async isSettled(activityId: string, saleId: string): Promise<boolean> {
    const [state] = await this.database.query<{ isSettled: boolean }>(settledSql, [activityId, saleId]);
    return state!.isSettled;
  }

  /** The ids of the accounts that come after `after`, in order. */
  async page(activityId: string, saleId: string, after: string, limit: number): Promise<string[]> {
    const rows = await this.database.query<{ accountId: string }>(
      `SELECT DISTINCT o.account_id AS "accountId" FROM sale s JOIN orders o USING (sale_id)
       WHERE s.activity_id = $1 AND s.sale_id <> $2 AND o.state <> 'CLOSED' AND o.account_id > $3 ORDER BY 1 LIMIT $4`,
      [activityId, saleId, after, limit],
    );
    return rows.map(({ accountId }) => accountId);
  }
}

/**
 * Whether no other session that has begun can get further buyers: its last reservations have arrived (`stock_freed`), and neither a late
 * payment nor a waitlist entry can buy its units. The two seconds are more than the clocks of Redis and Postgres may differ.
 */
const settledSql = `
SELECT coalesce(bool_and(stock_freed AND least(closes_at_ms, ended_at_ms) + 2000 < extract(epoch FROM clock_timestamp()) * 1000
  AND (archived_at IS NOT NULL OR late_payment = 'refund' AND returns = 'line')), true) AS "isSettled"
FROM sale WHERE activity_id = $1 AND sale_id <> $2 AND opens_at_ms <= extract(epoch FROM clock_timestamp()) * 1000 + 2000`;
