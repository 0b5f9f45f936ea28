import { Injectable } from '@nestjs/common';
import { Database, numbers, stateIs, texts } from '@floodgate/platform';
import type { BuyerMessage } from '../channels/channel.js';

/** How long a message belongs to the instance that claimed it, unless the instance renews the claim. */
export const claimMs = 30_000;

/** The kind of a row that is no message. It says that the order's buyer was erased. */
export const erasedKind = 'erased';

/** A message that belongs to one instance, which sends it, and the number of attempts so far. */
export interface ClaimedMessage extends BuyerMessage {
  attempts: number;
}

/** A message, and the version of the order that it is about. */
export interface News extends BuyerMessage {
  version: number;
}

/** `superseded`: the buyer already has newer news of the order, so this message was not sent. */
export type Fate = 'pending' | 'superseded';

/** Stores the messages to buyers. Sent messages are kept, so that no buyer gets a message twice. */
@Injectable()
export class BuyerMessageStore {
  constructor(private readonly database: Database) {}

  /**
   * Returns the messages that are not stored yet, each once and in the given order. `isOld`: a message about a newer version of the order
   * is stored.
   */
  async unknown(news: readonly News[]): Promise<{ news: News; isOld: boolean }[]> {
    const known = await this.database.query<{ rid: string; kind: string; version: number }>({
      name: 'known-buyer-messages',
      text: knownSql,
      values: [texts(news.map(({ rid }) => rid))],
    });
    const kinds = new Set(known.map(({ rid, kind }) => `${rid} ${kind}`));
    const newest = new Map<string, number>();
    for (const { rid, version } of known) newest.set(rid, Math.max(version, newest.get(rid) ?? 0));
    return news.flatMap((one) => {
      const key = `${one.rid} ${one.kind}`;
      if (kinds.has(key) || kinds.has(`${one.rid} ${erasedKind}`)) return [];
      kinds.add(key);
      return [{ news: one, isOld: (newest.get(one.rid) ?? 0) > one.version }];
    });
  }

  /** Stores the messages. The text is stored only for pending messages. */
  async keep(news: readonly (News & { fate: Fate })[]): Promise<void> {
    if (news.length === 0) return;
    await this.database.query({
      name: 'keep-buyer-messages',
      text: keepSql,
      values: [
        texts(news.map(({ rid }) => rid)),
        texts(news.map(({ kind }) => kind)),
        texts(news.map(({ accountId }) => accountId)),
        numbers(news.map(({ version }) => version)),
        texts(news.map(({ body, fate }) => (fate === 'pending' ? body : null))),
        texts(news.map(({ fate }) => fate)),
        texts(news.map(({ language }) => language)),
        texts(news.map(({ letter, fate }) => (fate === 'pending' ? JSON.stringify(letter) : null))),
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
   * Claims pending messages that may be sent now, for {@link claimMs}. A message is claimed only after the earlier messages about its order
   * were sent, so that they arrive in order.
   */
  claim(limit: number): Promise<ClaimedMessage[]> {
    return this.database.query({ name: 'claim-buyer-messages', text: claimSql, values: [limit, claimMs] });
  }

  /** Extends the claims of messages that are still being sent. */
  async renew(messages: readonly BuyerMessage[]): Promise<void> {
    await this.database.query({ name: 'renew-buyer-messages', text: renewSql, values: [...keysOf(messages), claimMs] });
  }

  async noteDelivered({ rid, kind }: BuyerMessage): Promise<void> {
    await this.database.query({ name: 'buyer-message-delivered', text: deliveredSql, values: [rid, kind] });
  }

  async noteFailed(message: BuyerMessage, waitSeconds: number): Promise<void> {
    await this.database.query(
      `UPDATE buyer_message SET claimed_until = clock_timestamp() + $3 * interval '1 second' WHERE rid = $1 AND kind = $2 AND ${isPending}`,
      [message.rid, message.kind, waitSeconds],
    );
  }

  async giveUp(message: BuyerMessage): Promise<void> {
    await this.database.query(
      `UPDATE buyer_message SET state = 'given-up', body = NULL, letter = NULL WHERE rid = $1 AND kind = $2 AND ${isPending}`,
      [message.rid, message.kind],
    );
  }

  /**
   * Gives up messages that could not be delivered for a day, because old news would mislead the buyer.
   * @returns the number of these messages
   */
  async giveUpOld(): Promise<number> {
    const rows = await this.database.query(
      `UPDATE buyer_message SET state = 'given-up', body = NULL, letter = NULL
       WHERE state = 'pending' AND claimed_until <= statement_timestamp() AND created_at < statement_timestamp() - interval '1 day' RETURNING rid`,
    );
    return rows.length;
  }
}

const isPending = stateIs('state', 'pending');

const keysOf = (messages: readonly BuyerMessage[]): [string, string] => [
  texts(messages.map(({ rid }) => rid)),
  texts(messages.map(({ kind }) => kind)),
];

const knownSql = `
SELECT known.* FROM unnest($1::text[]) AS news (rid)
JOIN LATERAL (SELECT rid, kind, version FROM buyer_message WHERE rid = news.rid OFFSET 0) AS known ON true`;

const keepSql = `
INSERT INTO buyer_message (rid, kind, account_id, version, body, state, language, letter, claimed_until)
SELECT news.rid, kind, account_id, version, body, state, language, letter::jsonb, clock_timestamp()
FROM unnest($1::text[], $2::text[], $3::text[], $4::integer[], $5::text[], $6::text[], $7::text[], $8::text[])
  AS news (rid, kind, account_id, version, body, state, language, letter)
ORDER BY news.rid, news.kind
ON CONFLICT (rid, kind) DO NOTHING`;

/** The messages that may be sent now, the oldest first. */
const dueMessagesSql = `
FROM buyer_message AS due WHERE state = 'pending' AND claimed_until <= statement_timestamp()
  AND NOT EXISTS (SELECT FROM buyer_message AS older WHERE older.rid = due.rid AND ${stateIs('older.state', 'pending')} AND older.version < due.version)
ORDER BY claimed_until`;

/** Mails about orders usually wait for up to a second. If they wait longer, they need all that the mail server takes. */
export const ordersQueueUpSql = `(SELECT claimed_until ${dueMessagesSql} LIMIT 1) < statement_timestamp() - interval '2 seconds'`;

const claimSql = `
UPDATE buyer_message SET claimed_until = clock_timestamp() + $2 * interval '1 millisecond', attempts = attempts + 1
WHERE (rid, kind) IN (SELECT rid, kind ${dueMessagesSql} LIMIT $1 FOR UPDATE SKIP LOCKED)
RETURNING rid, kind, account_id AS "accountId", body, letter, attempts, language,
  (SELECT mail FROM buyer_contact AS contact WHERE contact.account_id = buyer_message.account_id) AS mail`;

const renewSql = `
UPDATE buyer_message SET claimed_until = clock_timestamp() + $3 * interval '1 millisecond'
FROM unnest($1::text[], $2::text[]) AS sent (rid, kind)
WHERE buyer_message.rid = sent.rid AND buyer_message.kind = sent.kind AND ${isPending}`;

const deliveredSql = `
UPDATE buyer_message SET state = 'delivered', delivered_at = clock_timestamp(), body = NULL, letter = NULL
WHERE rid = $1 AND kind = $2 AND ${isPending}`;
