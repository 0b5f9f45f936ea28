import { reminderLeavesByMs, type View } from '@floodgate/contracts';
import { Database, texts } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';

/** What became of a mail about a sale. */
export interface SaleMail {
  kind: string;
  saleId: string;
  saleTitle: string | null;
  state: View.Schema<'BuyerMail'>['state'];
  problem: string | null;
  lastError: string | null;
  sentAtMs: number | null;
}

const mailsMax = 50;

/** Reads an account's reminders, results of raffles, and news for waiting lines. */
@Injectable()
export class SaleMailStore {
  constructor(private readonly database: Database) {}

  /** The newest first. */
  ofAccount(accountId: string, saleIds?: readonly string[]): Promise<SaleMail[]> {
    return this.database.query<SaleMail>(mailsSql, [accountId, reminderLeavesByMs, saleIds ? texts(saleIds) : null]);
  }
}

// Once a reminder or a result has left, `claimed_until` is the time at which it did.
const remindersSql = `
SELECT CASE r.state WHEN 'called-off' THEN 'reminder-called-off' ELSE 'reminder' END AS kind, sale_id,
  CASE WHEN r.state = 'called-off' THEN 'sent' WHEN r.state <> 'waiting' THEN r.state
    WHEN is_stopped OR s.state = 'WITHDRAWN' THEN 'skipped' WHEN is_late THEN 'failed' ELSE 'waiting' END AS state,
  CASE WHEN r.state <> 'waiting' THEN problem WHEN is_stopped THEN 'stopped' WHEN s.state = 'WITHDRAWN' THEN NULL
    WHEN is_late THEN 'too-late' ELSE problem END AS problem,
  last_error, claimed_until AS at
FROM reminder r LEFT JOIN digest_sale s USING (sale_id),
  LATERAL (SELECT s.state = 'ENDED' OR opens_at <= statement_timestamp() + $2 * interval '1 millisecond' AS is_late) AS sale
WHERE account_id = $1 AND channel = 'email'`;

const resultsSql = [
  'raffle_mail',
  'queue_mail',
  "(SELECT 'queue-waitlisted' AS kind, * FROM waitlist_mail) AS waitlist",
]
  .map((table) => `SELECT kind, sale_id, state, problem, last_error, claimed_until FROM ${table} WHERE account_id = $1`)
  .join(' UNION ALL ');

/** The condition is that of the index `buyer_message_line_news`. */
const queueUpdatesSql = `
SELECT kind, split_part(rid, '.', 1),
  CASE state WHEN 'pending' THEN 'waiting' WHEN 'delivered' THEN 'sent' WHEN 'given-up' THEN 'failed' ELSE 'skipped' END,
  problem, last_error, coalesce(delivered_at, created_at)
FROM buyer_message WHERE account_id = $1 AND kind IN ('moved', 'called-off')`;

const mailsSql = `
SELECT kind, sale_id AS "saleId", (SELECT title FROM digest_sale s WHERE s.sale_id = mail.sale_id) AS "saleTitle",
  state, problem, last_error AS "lastError",
  CASE WHEN state = 'sent' AND at <= statement_timestamp() THEN (extract(epoch FROM at) * 1000)::bigint END AS "sentAtMs"
FROM (${remindersSql} UNION ALL ${resultsSql} UNION ALL ${queueUpdatesSql}) AS mail
WHERE $3::text[] IS NULL OR sale_id = ANY ($3) ORDER BY at DESC LIMIT ${mailsMax}`;
