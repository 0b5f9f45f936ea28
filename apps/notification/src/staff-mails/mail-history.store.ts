import type { Actor } from '@floodgate/contracts';
import { Database, Outbox, texts } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { MailProblem } from '../channels/delivery-error.js';
import { kindName } from '../channels/mail-metrics.js';
import { actOf } from './mail-act.js';
import { erasedKind } from '../delivery/buyer-message.store.js';
import type { MailContent } from '../templates/mail-content.js';
import { plainText } from '../compose/mail-layout.js';

/** Enough for a buyer who cannot find a mail, and too few to flood a mailbox. */
export const resendsMax = 5;

/**
 * Why a mail cannot be sent again.
 * - `waiting`: it has not left yet.
 * - `no-text`: it was superseded, or an earlier release has deleted its text.
 * - `outdated`: it asks for a payment or an address, and the order has changed since.
 */
export type Obstacle = 'waiting' | 'no-text' | 'outdated' | 'too-often';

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
  resends: number;
  /** An earlier mail about the order is pending. */
  isBehind: boolean;
  obstacle: Obstacle | null;
}

/** Shows support what became of the mails about orders, and sends one again. */
@Injectable()
export class MailHistoryStore {
  constructor(
    private readonly database: Database,
    private readonly outbox: Outbox,
  ) {}

  /** The oldest first. */
  ofOrders(rids: readonly string[]): Promise<MailRecord[]> {
    return this.database.query<MailRecord>(historySql, [texts(rids)]);
  }

  /** Queues the mail with its first text, for the buyer's present address. */
  sendAgain(rid: string, kind: string, actor: Actor): Promise<'queued' | 'not-found' | Obstacle> {
    return this.database.transaction(async (tx) => {
      const [mail] = await tx.query<{ obstacle: Obstacle | null; letter: MailContent }>(
        `SELECT ${obstacleSql} AS obstacle, letter FROM buyer_message AS mail WHERE rid = $1 AND kind = $2 AND ${isMail} FOR UPDATE`,
        [rid, kind],
      );
      if (!mail) return 'not-found';
      if (mail.obstacle !== null) return mail.obstacle;
      await tx.query(sendAgainSql, [rid, kind, plainText(mail.letter)]);
      const act = { action: 'send-mail-again', subject: rid, after: { kind: kindName(kind) } };
      await this.outbox.add(tx, 'admin.acted', [actOf(actor, act)]);
      return 'queued';
    });
  }
}

const isMail = `kind <> '${erasedKind}'`;
const msOf = (time: string): string => `(extract(epoch FROM ${time}) * 1000)::bigint`;
const hasOther = (condition: string): string =>
  `EXISTS (SELECT FROM buyer_message AS other WHERE other.rid = mail.rid AND ${condition})`;

/** An extension changes the deadline, but not the order's version. */
const isNewerSql = `(other.version > mail.version
  OR other.version = mail.version AND starts_with(other.kind, 'extended ') AND other.created_at > mail.created_at)`;

const obstacleSql = `CASE
  WHEN state = 'pending' THEN 'waiting'
  WHEN coalesce(letter, 'null') = 'null' THEN 'no-text'
  WHEN split_part(kind, ' ', 1) IN ('created', 'payment-due', 'extended', 'address-missing')
    AND ${hasOther(isNewerSql)} THEN 'outdated'
  WHEN resends >= ${resendsMax} THEN 'too-often' END`;

const historySql = `
SELECT rid, kind, state, attempts, resends, letter ->> 'subject' AS subject, ${obstacleSql} AS obstacle,
  ${hasOther("other.state = 'pending' AND other.version < mail.version")} AS "isBehind",
  CASE WHEN state <> 'delivered' THEN problem END AS problem, CASE WHEN state <> 'delivered' THEN last_error END AS "lastError",
  ${msOf('created_at')} AS "createdAtMs", ${msOf('delivered_at')} AS "deliveredAtMs"
FROM buyer_message AS mail WHERE rid = ANY ($1::text[]) AND ${isMail} ORDER BY created_at, version`;

const sendAgainSql = `
UPDATE buyer_message SET state = 'pending', body = $3, attempts = 0, problem = NULL, last_error = NULL,
  claimed_until = clock_timestamp(), resent_at = clock_timestamp(), resends = resends + 1
WHERE rid = $1 AND kind = $2`;
