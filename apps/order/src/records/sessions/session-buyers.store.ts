import { Database } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { areOtherSessionsSettled } from '../../purchase/order/sessions-sql.js';

/** Reads who has bought in the sessions of an activity, apart from the session `saleId`. */
@Injectable()
export class SessionBuyersStore {
  constructor(private readonly database: Database) {}

  isSettled(activityId: string, saleId: string): Promise<boolean> {
    return areOtherSessionsSettled(this.database, activityId, saleId);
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
