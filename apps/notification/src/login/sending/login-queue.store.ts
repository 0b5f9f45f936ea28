import { Database, stateIs } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { claimSetSql, MailRows, noProblemSql } from '../../delivery/mail-rows.js';
import type { LoginDraft } from '../login-code.store.js';

export interface ClaimedLogin {
  id: string;
  mail: string;
  loginHash: Buffer;
  draft: LoginDraft;
  attempts: number;
  /** True if the email has waited so long that its reader has surely left. */
  isStale: boolean;
}

/** The waiting emails whose sort keys fall into the same second. */
export interface WaitingGroup {
  sortSecond: number;
  emails: number;
  /** How long the oldest one that no instance has claimed yet has waited. */
  unclaimedSeconds: number;
}

const isWaiting = stateIs('state', 'waiting');

/** The rows of `login_code` whose emails have not been sent yet. Any instance can send them. */
@Injectable()
export class LoginQueueStore {
  readonly rows: MailRows;

  constructor(private readonly database: Database) {
    const table = { name: 'login_code', key: ['id::text'], failedState: 'failed', isOwed: isWaiting };
    this.rows = new MailRows(database, table);
  }

  async hasDue(): Promise<boolean> {
    const rows = await this.database.query({
      name: 'login-emails-due',
      text: `${dueSql} ORDER BY sort_at LIMIT 1`,
      values: [],
    });
    return rows.length > 0;
  }

  /** Probes of an outage take turns, so that one email that always fails cannot keep the outage going. */
  claim(limit: number, isProbe = false): Promise<ClaimedLogin[]> {
    return this.database.query<ClaimedLogin>(claimSql(isProbe ? 'claimed_until' : 'sort_at'), [limit]);
  }

  /** The lifetimes of the code and the link start now. */
  async finish(id: string, state: 'sent' | 'failed'): Promise<void> {
    await this.database.query(
      `UPDATE login_code SET state = $2, created_at = statement_timestamp(), draft = NULL, ${noProblemSql} WHERE id = $1 AND ${isWaiting}`,
      [id, state],
    );
  }

  waiting(): Promise<WaitingGroup[]> {
    return this.database.query<WaitingGroup>({ name: 'login-emails-waiting', text: waitingSql, values: [] });
  }

  async countSentWithin(seconds: number): Promise<number> {
    const [row] = await this.database.query<{ emails: number }>(
      `SELECT count(*)::int AS emails FROM login_code WHERE created_at > statement_timestamp() - make_interval(secs => $1) AND state = 'sent'`,
      [seconds],
    );
    return row!.emails;
  }
}

const dueSql = `SELECT id FROM login_code WHERE state = 'waiting' AND claimed_until <= statement_timestamp()`;

const claimSql = (order: string): string => `
WITH claimed AS (UPDATE login_code SET ${claimSetSql} WHERE id = ANY (ARRAY(${dueSql} ORDER BY ${order} LIMIT $1 FOR UPDATE SKIP LOCKED)) RETURNING *)
SELECT id::text, mail, login_hash AS "loginHash", draft, attempts, requested_at < statement_timestamp() - interval '6 hours' AS "isStale"
FROM claimed ORDER BY sort_at`;

const waitingSql = `
SELECT floor(date_part('epoch', sort_at)) AS "sortSecond", count(*)::int AS emails,
  coalesce(date_part('epoch', statement_timestamp() - min(requested_at) FILTER (WHERE attempts = 0)), 0) AS "unclaimedSeconds"
FROM login_code WHERE state = 'waiting' GROUP BY 1`;
