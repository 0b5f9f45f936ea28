import { audienceHash, packHashes, personKeyInSale, type Answer, type Ask } from '@floodgate/contracts';
import { Answers, Database } from '@floodgate/platform';
import { Controller } from '@nestjs/common';

/** Accounts per page. A message with this many has about 400 KB. */
const pageMax = 40_000;

/** Tells gateways who has bought in the sessions of an activity in which each buyer can buy in one session only. */
@Controller()
export class SessionBuyersController {
  constructor(private readonly database: Database) {}

  @Answers('list-session-buyers')
  async list({
    activityId,
    saleId,
    after,
    personRule,
  }: Ask<'list-session-buyers'>): Promise<Answer<'list-session-buyers'>> {
    const [state] = await this.database.query<{ isSettled: boolean }>(settledSql, [activityId, saleId]);
    if (!state!.isSettled) return { isSettled: false, hashes: '', next: null };
    const rows = await this.database.query<{ accountId: string }>(
      `SELECT DISTINCT o.account_id AS "accountId" FROM sale s JOIN orders o USING (sale_id)
       WHERE s.activity_id = $1 AND s.sale_id <> $2 AND o.state <> 'CLOSED' AND o.account_id > $3 ORDER BY 1 LIMIT $4`,
      [activityId, saleId, after, pageMax],
    );
    const hashes = rows.map(({ accountId }) => audienceHash(activityId, personKeyInSale({ personRule }, accountId)));
    return { isSettled: true, hashes: packHashes(hashes), next: rows.length < pageMax ? null : rows.at(-1)!.accountId };
  }
}

/**
 * Whether no other session that has begun can get further buyers: its last reservations have arrived (`stock_freed`), and neither a late
 * payment nor a wish can buy its units. The two seconds are more than the clocks of Redis and Postgres may differ.
 */
const settledSql = `
SELECT coalesce(bool_and(stock_freed AND least(closes_at_ms, ended_at_ms) + 2000 < extract(epoch FROM clock_timestamp()) * 1000
  AND (archived_at IS NOT NULL OR late_payment = 'refund' AND returns = 'line')), true) AS "isSettled"
FROM sale WHERE activity_id = $1 AND sale_id <> $2 AND opens_at_ms <= extract(epoch FROM clock_timestamp()) * 1000 + 2000`;
