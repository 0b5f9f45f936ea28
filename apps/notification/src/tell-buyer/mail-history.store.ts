import { Database, texts } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { MailProblem } from '../channels/delivery-error.js';
import { erasedKind } from './buyer-message.store.js';
import type { Letter } from './letter.js';
import { plainText } from './letter.layout.js';

/** What became of a mail about an order. */
export interface MailRecord {
  rid: string;
  /** Identifies the mail within its order. Its first word is the kind of mail. */
  kind: string;
  /** `delivered`: the mail server has accepted it. `superseded`: it was not sent, because the buyer had newer news. */
  state: 'pending' | 'delivered' | 'superseded' | 'given-up';
  /** Why the last attempt failed. Null if it did not fail, or if an earlier release made it. */
  problem: MailProblem | null;
  lastError: string | null;
  /** Attempts during an outage do not count. */
  attempts: number;
  /** Null if the text is not stored. */
  subject: string | null;
  createdAtMs: number;
  deliveredAtMs: number | null;
  resentAtMs: number | null;
  canSendAgain: boolean;
}

/** `waiting`: the mail has not left yet. `no-text`: it was superseded, or an earlier release has deleted its text. */
export type SendAgainResult = 'queued' | 'waiting' | 'no-text' | 'not-found';

/** Shows support what became of the mails about orders, and sends one again. */
@Injectable()
export class MailHistoryStore {
  constructor(private readonly database: Database) {}

  /** The oldest first. */
  ofOrders(rids: readonly string[]): Promise<MailRecord[]> {
    return this.database.query<MailRecord>(historySql, [texts(rids)]);
  }

  /** Queues the mail with its first text, for the buyer's present address. */
  sendAgain(rid: string, kind: string): Promise<SendAgainResult> {
    return this.database.transaction(async (tx) => {
      const [mail] = await tx.query<{ state: MailRecord['state']; letter: Letter | null }>(
        `SELECT state, letter FROM buyer_message WHERE rid = $1 AND kind = $2 AND ${isMail} FOR UPDATE`,
        [rid, kind],
      );
      if (!mail) return 'not-found';
      if (mail.state === 'pending') return 'waiting';
      if (mail.letter === null) return 'no-text';
      await tx.query(sendAgainSql, [rid, kind, plainText(mail.letter)]);
      return 'queued';
    });
  }
}

const isMail = `kind <> '${erasedKind}'`;
const msOf = (time: string): string => `(extract(epoch FROM ${time}) * 1000)::bigint`;

const historySql = `
SELECT rid, kind, state, attempts, letter ->> 'subject' AS subject, state <> 'pending' AND letter <> 'null' IS TRUE AS "canSendAgain",
  CASE WHEN state <> 'delivered' THEN problem END AS problem, CASE WHEN state <> 'delivered' THEN last_error END AS "lastError",
  ${msOf('created_at')} AS "createdAtMs", ${msOf('delivered_at')} AS "deliveredAtMs", ${msOf('resent_at')} AS "resentAtMs"
FROM buyer_message WHERE rid = ANY ($1::text[]) AND ${isMail} ORDER BY created_at, version`;

const sendAgainSql = `
UPDATE buyer_message SET state = 'pending', body = $3, attempts = 0, problem = NULL, last_error = NULL,
  claimed_until = clock_timestamp(), resent_at = clock_timestamp()
WHERE rid = $1 AND kind = $2`;
