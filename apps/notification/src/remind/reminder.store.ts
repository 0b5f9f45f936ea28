import { randomBytes } from 'node:crypto';
import { personKey, reminderLeavesByMs, type View } from '@floodgate/contracts';
import { Database, texts } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';

type State = View.Schema<'Reminder'>['state'];
export type ReminderChannel = NonNullable<View.Schema<'Reminder'>['notifiedBy']>;
type Counts = Omit<View.Schema<'ReminderCounts'>, 'available'>;

export interface ReminderKey {
  saleId: string;
  accountId: string;
}

/** The reminder that a link names. */
export interface LinkedReminder extends ReminderKey {
  /** Null until the sale is armed. */
  title: string | null;
  isStopped: boolean;
}

/** The reminder of the account `$2`, or else that of another spelling with the key `$3`. Reminders of earlier releases have no key. */
const ofPerson = `sale_id = $1 AND account_id = coalesce(
  (SELECT account_id FROM reminder WHERE sale_id = $1 AND account_id = $2),
  (SELECT account_id FROM reminder WHERE sale_id = $1 AND person = $3))`;

/** What buyers have asked for. `ReminderQueue` has the statements for sending. */
@Injectable()
export class ReminderStore {
  constructor(private readonly database: Database) {}

  /**
   * All spellings of an address share one reminder. It goes to the account that asked first, unless it was stopped or
   * has failed. A reminder that was sent stays sent. One that has failed is tried again, because the address may have
   * changed.
   */
  async add({ saleId, accountId }: ReminderKey, channel: ReminderChannel): Promise<void> {
    await this.database.query(
      `WITH known AS (
         UPDATE reminder SET is_stopped = false, attempts = 0, state = CASE state WHEN 'failed' THEN 'waiting' ELSE state END,
           account_id = CASE WHEN is_stopped OR state = 'failed' THEN $2 ELSE account_id END,
           channel = CASE WHEN is_stopped OR state = 'failed' OR account_id = $2 THEN $5 ELSE channel END
         WHERE ${ofPerson} RETURNING 1)
       INSERT INTO reminder (sale_id, account_id, person, token, channel) SELECT $1, $2, $3, $4, $5 WHERE NOT EXISTS (SELECT FROM known)
       ON CONFLICT DO NOTHING`,
      [saleId, accountId, personKey(accountId), randomBytes(16).toString('hex'), channel],
    );
  }

  /** Undefined if the buyer has no reminder, or has stopped it. */
  async find({ saleId, accountId }: ReminderKey): Promise<{ state: State; notifiedBy: ReminderChannel } | undefined> {
    const [row] = await this.database.query<{ state: State; notifiedBy: ReminderChannel }>({
      name: 'reminder-state',
      text: `SELECT CASE state WHEN 'called-off' THEN 'sent' ELSE state END AS state, channel AS "notifiedBy" FROM reminder
        WHERE ${ofPerson} AND NOT is_stopped`,
      values: [saleId, accountId, personKey(accountId)],
    });
    return row;
  }

  async stop({ saleId, accountId }: ReminderKey): Promise<void> {
    await this.database.query(`UPDATE reminder SET is_stopped = true WHERE ${ofPerson}`, [
      saleId,
      accountId,
      personKey(accountId),
    ]);
  }

  async stopByToken(token: string): Promise<void> {
    await this.database.query('UPDATE reminder SET is_stopped = true WHERE token = $1', [token]);
  }

  async findByToken(token: string): Promise<LinkedReminder | undefined> {
    const [row] = await this.database.query<LinkedReminder>(
      `SELECT sale_id AS "saleId", account_id AS "accountId", is_stopped AS "isStopped",
         (SELECT title FROM digest_sale s WHERE s.sale_id = r.sale_id) AS title
       FROM reminder r WHERE token = $1`,
      [token],
    );
    return row;
  }

  /** Those of the accounts that have had a mail about the sale, and so get a correction from here. */
  async notifiedAmong(saleId: string, accountIds: readonly string[]): Promise<Set<string>> {
    const rows = await this.database.query<{ accountId: string }>(
      `SELECT account_id AS "accountId" FROM reminder
       WHERE sale_id = $1 AND account_id = ANY ($2::text[]) AND told_opens_at IS NOT NULL AND state <> 'failed' AND NOT is_stopped`,
      [saleId, texts(accountIds)],
    );
    return new Set(rows.map(({ accountId }) => accountId));
  }

  /** Whether a correction of the buyer's reminder says that the sale was withdrawn, or is about to. */
  async getsCancellation({ saleId, accountId }: ReminderKey): Promise<boolean> {
    const rows = await this.database.query(
      `SELECT FROM reminder WHERE sale_id = $1 AND account_id = $2
         AND (state = 'called-off' OR told_opens_at > statement_timestamp() AND state <> 'failed' AND NOT is_stopped)`,
      [saleId, accountId],
    );
    return rows.length > 0;
  }

  /** The waiting reminder emails of a sale, and those of the sales that open in the day before it, which go first. */
  async countWaiting(saleId: string, opensAtMs: number): Promise<{ own: number; earlier: number }> {
    const [counts] = await this.database.query<{ own: number; earlier: number }>(waitingSql, [saleId, opensAtMs]);
    return counts!;
  }

  /** `dropped` is not stored: if the sale is postponed, these reminders wait again. */
  async count(saleId: string): Promise<Counts> {
    const [counts] = await this.database.query<Counts>(countSql, [saleId, reminderLeavesByMs]);
    return counts!;
  }
}

const waitingSql = `
SELECT count(*) FILTER (WHERE sale_id = $1)::int AS own, count(*) FILTER (WHERE sale_id <> $1)::int AS earlier
FROM reminder WHERE channel = 'email' AND state = 'waiting' AND NOT is_stopped AND sale_id = ANY (ARRAY(
  SELECT sale_id FROM digest_sale WHERE state IN ('APPROVED', 'ARMED') AND opens_at > statement_timestamp()
    AND to_timestamp($2::bigint / 1000.0) BETWEEN opens_at AND opens_at + interval '1 day') || $1::text)`;

const countSql = `
SELECT count(*) FILTER (WHERE fate = 'waiting')::int AS waiting, count(*) FILTER (WHERE fate IN ('sent', 'called-off'))::int AS sent,
  count(*) FILTER (WHERE fate = 'dropped')::int AS dropped, count(*) FILTER (WHERE fate = 'failed')::int AS failed,
  count(*) FILTER (WHERE fate = 'stopped')::int AS stopped
FROM (
  SELECT CASE WHEN r.state <> 'waiting' THEN r.state WHEN is_stopped THEN 'stopped'
    WHEN EXISTS (SELECT FROM digest_sale s WHERE s.sale_id = $1
      AND (s.state IN ('WITHDRAWN', 'ENDED') OR opens_at <= statement_timestamp() + $2 * interval '1 millisecond')) THEN 'dropped'
    ELSE 'waiting' END AS fate
  FROM reminder r WHERE r.sale_id = $1) AS reminders`;
