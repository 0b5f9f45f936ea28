import { Database, numbers, stateIs, texts } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { claimSetSql, MailRows, noProblemSql } from '../delivery/mail-rows.js';
import type { RaffleUpdate } from './raffle-mail.js';

/** A mail to an entrant that one instance sends. */
export interface ClaimedResult extends Pick<RaffleUpdate, 'kind' | 'entries'> {
  saleId: string;
  accountId: string;
  attempts: number;
  mail: string | null;
}

/** The mails to the entrants of raffles who have no order. A winner's mail is one about an order, and never waits here. */
@Injectable()
export class RaffleMailQueue {
  readonly rows: MailRows;

  constructor(private readonly database: Database) {
    const key = ['sale_id', 'account_id', 'kind'];
    const isOwed = stateIs('state', 'waiting');
    this.rows = new MailRows(database, { name: 'raffle_mail', key, failedState: 'failed', isOwed });
  }

  /** A change of an entry replaces its confirmation, or makes a new one. Repetitions, and events after the draw, change nothing. */
  async confirm(saleId: string, accountIds: readonly string[], enteredAtMs: number): Promise<void> {
    await this.database.query(confirmSql, [saleId, texts(accountIds), new Date(enteredAtMs)]);
  }

  /** The draw replaces the confirmation, and the end of a raffle the news of its draw, also if that has not left yet. */
  async add(
    saleId: string,
    entries: number,
    mails: readonly { accountId: string; kind: RaffleUpdate['kind']; waitMs: number }[],
  ): Promise<void> {
    await this.database.query(addSql, [
      saleId,
      entries,
      texts(mails.map(({ accountId }) => accountId)),
      texts(mails.map(({ kind }) => kind)),
      numbers(mails.map(({ waitMs }) => waitMs)),
    ]);
  }

  /** Claims the mail that has been due the longest. */
  async claim(): Promise<ClaimedResult | undefined> {
    const [claimed] = await this.database.query<ClaimedResult>(claimSql);
    return claimed;
  }

  /** From now on, `claimed_until` says when the mail left. */
  async finish({ saleId, accountId, kind }: ClaimedResult, state: 'sent' | 'skipped'): Promise<void> {
    await this.database.query(
      `UPDATE raffle_mail SET state = $4, claimed_until = clock_timestamp(), ${noProblemSql} WHERE ${isClaimed}`,
      [saleId, accountId, kind, state],
    );
  }

  async remove({ saleId, accountId }: ClaimedResult): Promise<void> {
    await this.database.query('DELETE FROM raffle_mail WHERE sale_id = $1 AND account_id = $2', [saleId, accountId]);
  }
}

/** The row may have got newer news since the claim. */
const isClaimed = 'sale_id = $1 AND account_id = $2 AND kind = $3 AND attempts > 0';

/** The gateway stores the entrant's address and language after the entry, and quick changes share one mail. */
const confirmAfterSeconds = 10;

const confirmSql = `
INSERT INTO raffle_mail AS known (sale_id, entries, account_id, kind, entered_at, claimed_until)
SELECT $1, 0, account_id, 'raffle-entered', $3, statement_timestamp() + interval '${confirmAfterSeconds} seconds'
FROM unnest($2::text[]) AS account_id ORDER BY account_id
ON CONFLICT (sale_id, account_id) DO UPDATE SET entered_at = excluded.entered_at, state = 'waiting', attempts = 0,
  claimed_until = excluded.claimed_until
WHERE known.kind = 'raffle-entered' AND known.entered_at < excluded.entered_at`;

// Sorted, so that two instances never wait for each other's rows.
const addSql = `
INSERT INTO raffle_mail AS known (sale_id, entries, account_id, kind, claimed_until)
SELECT $1, $2, account_id, kind, statement_timestamp() + wait_ms * interval '1 millisecond'
FROM unnest($3::text[], $4::text[], $5::bigint[]) AS news (account_id, kind, wait_ms) ORDER BY account_id
ON CONFLICT (sale_id, account_id) DO UPDATE SET kind = excluded.kind, entries = excluded.entries, state = 'waiting',
  attempts = 0, claimed_until = excluded.claimed_until
WHERE known.kind = 'raffle-entered' OR known.kind = 'not-drawn' AND excluded.kind <> 'not-drawn'`;

/** The mails that may be sent now, in the order of their index. */
export const dueRaffleMailsSql = `FROM raffle_mail WHERE state = 'waiting' AND claimed_until <= statement_timestamp()
  ORDER BY claimed_until`;

const claimSql = `
UPDATE raffle_mail SET ${claimSetSql}
WHERE (sale_id, account_id) = (SELECT sale_id, account_id ${dueRaffleMailsSql} LIMIT 1 FOR UPDATE SKIP LOCKED)
RETURNING sale_id AS "saleId", account_id AS "accountId", kind, entries, attempts,
  (SELECT mail FROM buyer_contact AS contact WHERE contact.account_id = raffle_mail.account_id) AS mail`;
