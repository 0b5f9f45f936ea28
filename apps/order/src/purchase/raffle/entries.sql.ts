import type { RaffleEntryView } from '@floodgate/contracts';
import { numbers, texts, type Database, type Transaction } from '@floodgate/platform';
import { isOverSql } from './raffle.row.js';

type OutReason = NonNullable<RaffleEntryView['outReason']>;

export interface Entry {
  saleId: string;
  mailbox: string;
  accountId: string;
  pseudonym: string;
  itemId: string;
  enteredAt: Date;
  number: number | null;
  /** The lower numbers that wait for the same item. Null unless the entry waits. */
  ahead: number | null;
  rid: string | null;
  /** What the receipt of the order contains. */
  order: { number: number; reservedAtMs: number } | null;
  outReason: OutReason | null;
  /** Whether the raffle is over. */
  isOver: boolean;
}

/** The entries that are drawn and can still get a unit. */
export const waitsSql = (entry: string): string =>
  `${entry}.number IS NOT NULL AND ${entry}.rid IS NULL AND ${entry}.out_reason IS NULL`;

/** All entries between the first waiting one and `e` wait too, unless they are out. So only these few are counted. */
const aheadSql = `SELECT e.place - head.place - (SELECT count(*) FROM raffle_entry x
    WHERE x.sale_id = e.sale_id AND x.item_id = e.item_id AND x.out_reason IS NOT NULL AND x.number BETWEEN head.number AND e.number)
  FROM (SELECT f.number, f.place FROM raffle_entry f WHERE f.sale_id = e.sale_id AND f.item_id = e.item_id AND ${waitsSql('f')}
    ORDER BY f.number LIMIT 1) AS head`;

/** Returns the entries in the order of `wanted`; null where there is none. */
export async function findEntries(
  from: Transaction | Database,
  wanted: readonly Pick<Entry, 'saleId' | 'mailbox'>[],
): Promise<(Entry | null)[]> {
  // Not prepared: a plan from the time when the table was empty would read all of it.
  const rows = await from.query<Entry & { at: number }>(
    `SELECT w.at, e.sale_id AS "saleId", e.mailbox, e.account_id AS "accountId", e.pseudonym, e.item_id AS "itemId", e.entered_at AS "enteredAt",
       e.number, CASE WHEN ${waitsSql('e')} THEN (${aheadSql}) END AS ahead, e.rid, e.out_reason AS "outReason",
       (SELECT json_build_object('number', o.number, 'reservedAtMs', extract(epoch FROM o.reserved_at) * 1000)
          FROM orders o WHERE o.sale_id = e.sale_id AND o.rid = e.rid) AS "order",
       (SELECT ${isOverSql} FROM raffle r JOIN sale s USING (sale_id) WHERE r.sale_id = e.sale_id) AS "isOver"
     FROM unnest($1::text[], $2::text[]) WITH ORDINALITY AS w (sale_id, mailbox, at)
     JOIN LATERAL (SELECT * FROM raffle_entry WHERE mailbox = w.mailbox OFFSET 0) AS e ON e.sale_id = w.sale_id`,
    [texts(wanted.map(({ saleId }) => saleId)), texts(wanted.map(({ mailbox }) => mailbox))],
  );
  const found = new Map(rows.map(({ at, ...entry }) => [at - 1, entry]));
  return wanted.map((_, at) => found.get(at) ?? null);
}

/** Changes the numbers of entries by item. Call it under the raffle's lock. */
export async function countEntries(
  tx: Transaction,
  saleId: string,
  changes: readonly (readonly [itemId: string, entries: number])[],
): Promise<void> {
  await tx.query({
    name: 'raffle-count-entries',
    text: `INSERT INTO raffle_item AS i (sale_id, item_id, entries)
      SELECT $1, n.item_id, sum(n.entries) FROM unnest($2::text[], $3::int[]) AS n (item_id, entries) GROUP BY n.item_id
      ON CONFLICT (sale_id, item_id) DO UPDATE SET entries = i.entries + excluded.entries`,
    values: [saleId, texts(changes.map(([itemId]) => itemId)), numbers(changes.map(([, entries]) => entries))],
  });
}

/** Locks the raffles in which these mailboxes have an entry, and returns their ids. */
export async function lockRafflesOf(tx: Transaction, mailboxes: readonly string[]): Promise<string[]> {
  const locked = await tx.query<{ saleId: string }>(
    `SELECT sale_id AS "saleId" FROM raffle WHERE sale_id IN (SELECT sale_id FROM raffle_entry WHERE mailbox = ANY($1))
     ORDER BY sale_id FOR UPDATE`,
    [texts(mailboxes)],
  );
  return locked.map(({ saleId }) => saleId);
}

/**
 * Ends the chance of these mailboxes. Before the closing, their entries are deleted. The closed list never changes, so its entries are
 * marked as out, unless they have won or the raffle has ended. Call it under the raffle's lock.
 */
export async function takeOut(
  tx: Transaction,
  saleId: string,
  mailboxes: readonly string[],
  reason: OutReason,
): Promise<void> {
  const [raffle] = await tx.query<{ isClosed: boolean; hasEnded: boolean }>(
    `SELECT closed_at IS NOT NULL AS "isClosed", telling = 'over' AS "hasEnded" FROM raffle WHERE sale_id = $1`,
    [saleId],
  );
  // Postgres expects a new sale to have one entry. With the sale as a condition, it may read all of them.
  const theirs = `ctid = ANY (ARRAY(SELECT ctid FROM (SELECT ctid, sale_id FROM raffle_entry WHERE mailbox = ANY($2) OFFSET 0) AS e WHERE sale_id = $1))`;
  const values = [saleId, texts(mailboxes)];
  if (!raffle?.isClosed) {
    const sql = `DELETE FROM raffle_entry WHERE ${theirs} RETURNING item_id AS "itemId"`;
    const deleted = await tx.query<{ itemId: string }>(sql, values);
    const changes = deleted.map(({ itemId }) => [itemId, -1] as const);
    await countEntries(tx, saleId, changes);
  } else if (!raffle.hasEnded) {
    await tx.query(
      `UPDATE raffle_entry SET out_reason = $3, out_at = clock_ms() WHERE ${theirs} AND rid IS NULL AND out_reason IS NULL`,
      [...values, reason],
    );
  }
}
