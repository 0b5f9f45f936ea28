import { Injectable } from '@nestjs/common';
import { Database, numbers, stateIs, texts } from '@floodgate/platform';
import { queueUpdateKinds, type BuyerMessage } from '../channels/channel.js';
import type { MailStream } from '../channels/smtp/outage.store.js';
import type { OrderUpdate } from '../templates/mail-texts.js';
import { claimSetSql, MailRows, noProblemSql } from './mail-rows.js';
import { addressSql } from '../channels/contact-sql.js';

/** The kind of a row that is no message. It says that the order's buyer was erased. */
export const erasedKind = 'erased';

/** The event behind an email that states an order's deadline. It is kept until the email has been sent. */
export interface Win {
  /** Absent in the email that tells the winner of a queue or raffle, whose clock stops while it waits. `created`: a direct purchase. */
  kind?: 'created' | 'payment-due' | 'extended';
  saleId: string;
  order: OrderUpdate;
}

export interface WaitingWin {
  rid: string;
  hasFailed: boolean;
}

/** A message that belongs to one instance, which sends it, and the number of attempts so far. */
export interface ClaimedMessage extends BuyerMessage {
  attempts: number;
  win: Win | null;
}

/** A message, and the version of the order that it is about. */
export interface BuyerUpdate extends BuyerMessage {
  version: number;
}

/** `superseded`: the buyer already has newer news of the order, so this message was not sent. */
export type Fate = 'pending' | 'superseded';

/** Stores the messages to buyers. Sent messages are kept, so that no buyer gets one twice, and so that support can send one again. */
@Injectable()
export class BuyerMessageStore {
  readonly rows: MailRows;
  /** The sale that had the last turn in each stream. */
  private readonly lastTurn = new Map<MailStream, string>();

  constructor(private readonly database: Database) {
    const table = { name: 'buyer_message', key: ['rid', 'kind'], failedState: 'given-up', isOwed: isPending };
    this.rows = new MailRows(database, table);
  }

  /**
   * Returns the messages that are not stored yet, each once and in the given order. `isOld`: a message about a newer version of the order
   * is stored.
   */
  async unknown(updates: readonly BuyerUpdate[]): Promise<{ update: BuyerUpdate; isOld: boolean }[]> {
    const known = await this.database.query<{ rid: string; kind: string; version: number }>({
      name: 'known-buyer-messages',
      text: knownSql,
      values: [texts(updates.map(({ rid }) => rid))],
    });
    const kinds = new Set(known.map(({ rid, kind }) => `${rid} ${kind}`));
    const newest = new Map<string, number>();
    for (const { rid, version } of known) newest.set(rid, Math.max(version, newest.get(rid) ?? 0));
    return updates.flatMap((one) => {
      const key = `${one.rid} ${one.kind}`;
      if (kinds.has(key) || kinds.has(`${one.rid} ${erasedKind}`)) return [];
      kinds.add(key);
      return [{ update: one, isOld: (newest.get(one.rid) ?? 0) > one.version }];
    });
  }

  /** The account to which this order's link was emailed. Null once its buyer or its sale's records are erased. */
  async accountWithLinkTo(rid: string): Promise<string | null> {
    const [row] = await this.database.query<{ accountId: string }>(
      `SELECT account_id AS "accountId" FROM buyer_message WHERE rid = $1 AND kind = 'created'`,
      [rid],
    );
    return row?.accountId ?? null;
  }

  /** Stores the messages. The text is stored only for pending messages. */
  async keep(update: readonly (BuyerUpdate & { fate: Fate; win?: Win | undefined })[]): Promise<void> {
    if (update.length === 0) return;
    await this.database.query({
      name: 'keep-buyer-messages',
      text: keepSql,
      values: [
        texts(update.map(({ rid }) => rid)),
        texts(update.map(({ kind }) => kind)),
        texts(update.map(({ accountId }) => accountId)),
        numbers(update.map(({ version }) => version)),
        texts(update.map(({ body, fate }) => (fate === 'pending' ? body : null))),
        texts(update.map(({ fate }) => fate)),
        texts(update.map(({ language }) => language)),
        texts(update.map(({ letter, fate }) => (fate === 'pending' ? JSON.stringify(letter) : null))),
        texts(update.map(({ win, fate }) => (win && fate === 'pending' ? JSON.stringify(win) : null))),
      ],
    });
  }

  /** Events about these orders may still be on their way, with the account in them. From now on they make no message. */
  async noteErased(rids: readonly string[]): Promise<void> {
    await this.database.query(
      `INSERT INTO buyer_message (rid, kind, account_id, version, state, claimed_until)
       SELECT unnest($1::text[]), '${erasedKind}', '', 0, 'superseded', clock_timestamp() ON CONFLICT DO NOTHING`,
      [texts(rids)],
    );
  }

  /**
   * Claims pending messages that may be sent now. A message waits for the earlier messages about its order, so that
   * they arrive in order. Sales take turns, so that one sale's backlog doesn't hold up the others.
   */
  async claim(stream: MailStream, limit: number): Promise<ClaimedMessage[]> {
    const name = stream === 'bulk' ? 'claim-line-news' : 'claim-buyer-messages';
    const values = [limit, this.lastTurn.get(stream) ?? ''];
    const claimed = await this.database.query<ClaimedMessage>({ name, text: claimSql(stream), values });
    const last = claimed.at(-1);
    if (last) this.lastTurn.set(stream, last.rid.split('.', 1)[0]!);
    return claimed;
  }

  /** Mails about orders usually wait for up to a second. If they wait longer, they need all that the mail server takes. */
  async ordersQueueUp(): Promise<boolean> {
    const rows = await this.database.query({ name: 'order-mails-queue-up', text: ordersQueueUpSql, values: [] });
    return rows.length > 0;
  }

  /**
   * The winner's email that has waited longest through no fault of its recipient, wherever it is: due, claimed or postponed. A rejection
   * is only the server's fault while it is failing.
   */
  async oldestWaitingWin(isServerFailing: boolean): Promise<WaitingWin | null> {
    const [oldest] = await this.database.query<WaitingWin>({
      name: 'winners-waiting',
      text: oldestWaitingWinSql,
      values: [isServerFailing],
    });
    return oldest ?? null;
  }

  async rewrite({ rid, kind, body, letter, language }: BuyerMessage, win: Win): Promise<void> {
    await this.database.query(
      `UPDATE buyer_message SET body = $3, letter = $4, language = $5, win = $6 WHERE rid = $1 AND kind = $2 AND ${isPending}`,
      [rid, kind, body, JSON.stringify(letter), language, JSON.stringify(win)],
    );
  }

  async noteSuperseded({ rid, kind }: BuyerMessage): Promise<void> {
    await this.database.query(
      `UPDATE buyer_message SET state = 'superseded', body = NULL, letter = NULL, win = NULL, ${noProblemSql}
       WHERE rid = $1 AND kind = $2 AND ${isPending}`,
      [rid, kind],
    );
  }

  async noteDelivered({ rid, kind }: BuyerMessage): Promise<void> {
    await this.database.query({ name: 'buyer-message-delivered', text: deliveredSql, values: [rid, kind] });
  }

  /**
   * Gives up news to a waiting line after a day, because it would mislead. Other messages outlast any outage, but not the 30 days for
   * which their personal data may be kept.
   * @returns the kind of each of these messages
   */
  async giveUpOld(): Promise<string[]> {
    const rows = await this.database.query<{ kind: string }>(
      `UPDATE buyer_message SET state = 'given-up' WHERE state = 'pending' AND claimed_until <= statement_timestamp()
         AND created_at < statement_timestamp() - CASE ${streamSql} WHEN 'bulk' THEN interval '1 day'
           ELSE interval '30 days' END RETURNING kind`,
    );
    return rows.map(({ kind }) => kind);
  }
}

const isPending = stateIs('state', 'pending');

/** The first column of the indexes `buyer_message_due` and `buyer_message_due_in_sale`. */
const streamSql = `(CASE WHEN kind IN (${queueUpdateKinds.map((kind) => `'${kind}'`).join(', ')}) THEN 'bulk'
    ELSE 'transactional' END)`;
export const isPendingIn = (stream: MailStream): string => `state = 'pending' AND ${streamSql} = '${stream}'`;

const knownSql = `
SELECT known.* FROM unnest($1::text[]) AS news (rid)
JOIN LATERAL (SELECT rid, kind, version FROM buyer_message WHERE rid = news.rid OFFSET 0) AS known ON true`;

const keepSql = `
INSERT INTO buyer_message (rid, kind, account_id, version, body, state, language, letter, win, claimed_until)
SELECT news.rid, kind, account_id, version, body, state, language, letter::jsonb, win::jsonb, clock_timestamp()
FROM unnest($1::text[], $2::text[], $3::text[], $4::integer[], $5::text[], $6::text[], $7::text[], $8::text[], $9::text[])
  AS news (rid, kind, account_id, version, body, state, language, letter, win)
ORDER BY news.rid, news.kind
ON CONFLICT (rid, kind) DO NOTHING`;

const isDueIn = (stream: MailStream): string => `${isPendingIn(stream)} AND claimed_until <= statement_timestamp()
  AND NOT EXISTS (SELECT FROM buyer_message AS older WHERE older.rid = due.rid AND ${stateIs('older.state', 'pending')}
    AND older.version < due.version OFFSET 0)`;

/** The messages that may be sent now, the oldest first. */
export const dueMessagesSql = (stream: MailStream): string => `
FROM buyer_message AS due WHERE ${isDueIn(stream)} ORDER BY claimed_until`;

const ordersQueueUpSql = `
SELECT WHERE (SELECT claimed_until ${dueMessagesSql('transactional')} LIMIT 1) < statement_timestamp() - interval '2 seconds'`;

const oldestWaitingWinSql = `
SELECT rid, problem IS NOT NULL AS "hasFailed" FROM buyer_message WHERE state = 'pending' AND win IS NOT NULL AND win ->> 'kind' IS NULL
  AND (problem IS NULL OR problem IN ('outage', 'error') OR (problem = 'rejected' AND $1))
ORDER BY created_at LIMIT 1`;

const saleSql = `split_part(rid, '.', 1)`;

/** The next sale with pending messages. It reads one row, however many messages the sales have. */
const saleAfterSql = (stream: MailStream, saleId: string): string => `(
  SELECT ${saleSql} AS sale_id FROM buyer_message WHERE ${isPendingIn(stream)} AND ${saleSql} > ${saleId}
  ORDER BY ${saleSql}, claimed_until LIMIT 1)`;

/**
 * Deals out up to `$1` messages in rounds of one per sale, starting after the sale `$2`. Each sale's messages leave oldest first, or its
 * oldest winner's email would look stuck. With a plain `=` instead of `BETWEEN`, Postgres could read the index of all due messages.
 */
const claimSql = (stream: MailStream): string => `
WITH RECURSIVE sale AS (
  ${saleAfterSql(stream, "''")} UNION ALL SELECT later.sale_id FROM sale, LATERAL ${saleAfterSql(stream, 'sale.sale_id')} AS later
), dealt AS MATERIALIZED (
  SELECT rid, kind, sale_id, row_number() OVER (PARTITION BY sale_id ORDER BY created_at) AS round FROM sale, LATERAL (
    SELECT rid, kind, created_at FROM buyer_message AS due WHERE ${isDueIn(stream)} AND ${saleSql} BETWEEN sale.sale_id AND sale.sale_id
    ORDER BY ${saleSql}, claimed_until LIMIT $1 FOR UPDATE SKIP LOCKED) AS due
  ORDER BY round, sale_id <= $2, sale_id LIMIT $1
), claimed AS (
  UPDATE buyer_message AS message SET ${claimSetSql} FROM dealt
  WHERE message.rid = ANY (ARRAY(SELECT rid FROM dealt)) AND (message.rid, message.kind) = (dealt.rid, dealt.kind)
  RETURNING message.*, dealt.sale_id, dealt.round)
SELECT rid, kind, account_id AS "accountId", body, letter, win, attempts, language,
  (extract(epoch FROM resent_at) * 1000)::bigint AS "resentAtMs", ${addressSql('claimed.sale_id', 'claimed.account_id')} AS mail
FROM claimed ORDER BY round, sale_id <= $2, sale_id`;

/** The mail stays for support. The body can be written again from it. */
const deliveredSql = `
UPDATE buyer_message SET state = 'delivered', delivered_at = clock_timestamp(), body = NULL, win = NULL, ${noProblemSql}
WHERE rid = $1 AND kind = $2 AND ${isPending}`;
