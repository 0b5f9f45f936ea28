import { letterCaseKeySql, personKeyInSale, type ItemQuantity, type QueueEntryView } from '@floodgate/contracts';
import { texts, type Database, type Transaction } from '@floodgate/platform';
import type { QueueSale } from './queue-sales.js';
import { accountHasWonSql, isWaitingSql } from '../../purchase/gate/queue-entry-sql.js';

/** How long waiting entries outlive their sale. A closing email reads its entry, and a ceiling on bulk emails can delay it by days. */
export const entriesKeptDays = 30;

export type SkipReason = NonNullable<QueueEntryView['skipReason']> | 'excluded';

/** One buyer's request: what they want, and at which rank. */
export interface Entry {
  /** Rises by arrival across all sales. It has no bearing on who wins. */
  entryId: number;
  accountId: string;
  pseudonym: string;
  ipHash: string;
  /** Stored so that SQL can match excluded domains, and never read back. */
  mailDomain?: string | undefined;
  /** Stored so that SQL can group entrants, and never read back. */
  network?: string | undefined;
  items: ItemQuantity[];
  allowPartial: boolean;
  /** With `allowPartial`, the items that the buyer can't do without. */
  essentialItemIds: string[] | null;
  /** With `allowPartial`, the items that are only ordered together with one of the others. */
  extraItemIds: string[] | null;
  /** Null only in some entries of release 1.4 or earlier that can no longer win. */
  maxTotal: number | null;
  /** Rank 1 is served first. Null until the draw. */
  rank: number | null;
  skipReason: SkipReason | null;
  madeAtMs: number;
}

/** An entry with what it has won. It has `grantedItems` from the allocation until shortly after its `order` is created. */
export interface FoundEntry extends Entry {
  rid: string | null;
  grantedItems: ItemQuantity[] | null;
  order: { items: ItemQuantity[]; number: number; reservedAtMs: number; isClosed: boolean } | null;
}

interface Cart {
  items: readonly ItemQuantity[];
}

export const hasSameItems = (one: Cart, other: Cart): boolean =>
  one.items.length === other.items.length &&
  one.items.every((item) =>
    other.items.some(({ itemId, quantity }) => itemId === item.itemId && quantity === item.quantity),
  );

/** Whether `cart` asks for nothing beyond `other`. */
export const isPartOf = (cart: Cart, other: Cart): boolean =>
  cart.items.every((item) =>
    other.items.some(({ itemId, quantity }) => itemId === item.itemId && quantity >= item.quantity),
  );

/** A cart's essential items, in the order of `items`. */
export const essentialsOf = ({
  items,
  essentialItemIds,
}: Cart & { essentialItemIds?: string[] | null | undefined }): string[] =>
  items.map(({ itemId }) => itemId).filter((itemId) => essentialItemIds?.includes(itemId));

export const entryColumns = `w.entry_id AS "entryId", w.account_id AS "accountId", w.pseudonym, w.ip_hash AS "ipHash", w.items,
  w.allow_partial AS "allowPartial", w.max_total AS "maxTotal", w.rank,
  w.essential_item_ids AS "essentialItemIds", w.extra_item_ids AS "extraItemIds", w.skip_reason AS "skipReason",
  floor(extract(epoch FROM w.made_at) * 1000)::bigint AS "madeAtMs"`;

/** Whether Postgres refused to give the order `o` its units. The entry then waits again. */
export const isRefusedSql = `(o.state = 'CLOSED' AND o.version = 1 AND o.reason <> 'cancelled-by-buyer')`;

/**
 * For each account, the waiting entry of the same person under any spelling of their address, or else the latest entry that has won.
 * The latter must be the account's own, because one spelling may not see the orders of another.
 */
export async function findEntries(
  from: Database | Transaction,
  sale: QueueSale,
  accountIds: readonly string[],
): Promise<(FoundEntry | null)[]> {
  const rows = await from.query<FoundEntry & { nth: number }>({
    name: 'entries-find',
    text: findSql,
    values: [sale.saleId, texts(accountIds), texts(accountIds.map((accountId) => personKeyInSale(sale, accountId)))],
  });
  const found = accountIds.map((): FoundEntry | null => null);
  for (const row of rows) found[row.nth - 1] = row;
  return found;
}

/** Postgres parses every key, so this leaves out those that are null or not stored. */
export function entriesJson(sale: QueueSale, entries: readonly Entry[]): string {
  const rows = entries.map((entry) => ({
    accountId: entry.accountId,
    person: personKeyInSale(sale, entry.accountId),
    pseudonym: entry.pseudonym,
    ipHash: entry.ipHash,
    items: entry.items,
    allowPartial: entry.allowPartial,
    essentialItemIds: entry.essentialItemIds ?? undefined,
    maxTotal: entry.maxTotal,
    rank: entry.rank ?? undefined,
    madeAtMs: entry.madeAtMs,
    extraItemIds: entry.extraItemIds ?? undefined,
    mailDomain: entry.mailDomain,
    network: entry.network,
  }));
  return JSON.stringify(rows);
}

/** The rows of `entriesJson` in the parameter `$2`. */
export const entryRowsSql = `json_to_recordset($2) AS n ("accountId" text, person text, pseudonym text, "ipHash" text, items jsonb,
  "allowPartial" boolean, "essentialItemIds" text[], "maxTotal" bigint, rank int, "madeAtMs" bigint, "extraItemIds" text[],
  "mailDomain" text, network text)`;

/** Inserts such rows into the sale `$1`. A FROM clause has to follow. */
export const insertEntriesSql = (rank: string): string => `
  INSERT INTO queue_entry (sale_id, account_id, person, pseudonym, ip_hash, items, allow_partial, max_total, rank,
    essential_item_ids, extra_item_ids, made_at, since, mail_domain, network)
  SELECT $1, "accountId", person, pseudonym, "ipHash", items, "allowPartial", "maxTotal", ${rank},
    "essentialItemIds", "extraItemIds", to_timestamp("madeAtMs" / 1000.0), nextval('queue_clock'), "mailDomain", network`;

/** Adds entries, or replaces the requests of those that are waiting. A replaced entry keeps its rank. */
export async function writeEntries(tx: Transaction, sale: QueueSale, entries: readonly Entry[]): Promise<void> {
  if (entries.length === 0) return;
  await tx.query({
    name: 'entries-write',
    text: `${insertEntriesSql('rank')} FROM ${entryRowsSql}
      ON CONFLICT (pseudonym, sale_id) WHERE rid IS NULL AND pseudonym IS NOT NULL DO UPDATE
      SET account_id = excluded.account_id, ip_hash = excluded.ip_hash, items = excluded.items, allow_partial = excluded.allow_partial,
        max_total = excluded.max_total, essential_item_ids = excluded.essential_item_ids, extra_item_ids = excluded.extra_item_ids,
        made_at = excluded.made_at, since = excluded.since, skip_reason = NULL,
        mail_domain = coalesce(queue_entry.mail_domain, excluded.mail_domain)`,
    values: [sale.saleId, entriesJson(sale, entries)],
  });
}

/** Records why entries are passed over, or that they no longer are. */
export async function writeSkipReasons(
  tx: Transaction,
  saleId: string,
  changes: readonly Pick<Entry, 'entryId' | 'skipReason'>[],
): Promise<void> {
  if (changes.length === 0) return;
  await tx.query(
    `UPDATE queue_entry w SET skip_reason = n."skipReason", since = nextval('queue_clock')
     FROM (SELECT $1::text AS sale_id, * FROM json_to_recordset($2) AS m ("entryId" bigint, "skipReason" text) OFFSET 0) AS n
     WHERE w.sale_id = n.sale_id AND w.entry_id = n."entryId"`,
    [saleId, JSON.stringify(changes, ['entryId', 'skipReason'])],
  );
}

/** The entries that are passed over until their buyers accept a new price. The filter is that of the index `queue_entry_asked_to_accept`. */
export const askedToAcceptSql = `FROM queue_entry WHERE sale_id = $1 AND rid IS NULL AND skip_reason = 'price-changed'`;

export async function countAskedToAccept(from: Database | Transaction, saleId: string): Promise<number> {
  const [asked] = await from.query<{ count: number }>(`SELECT count(*) AS count ${askedToAcceptSql}`, [saleId]);
  return asked!.count;
}

/** Most people who join have no entry, and cost only two index probes. */
const findSql = `
SELECT wanted.nth, ${entryColumns}, w.rid,
  (SELECT items FROM queue_grant WHERE sale_id = w.sale_id AND rid = w.rid) AS "grantedItems",
  (SELECT json_build_object('items', o.items, 'number', o.number, 'reservedAtMs', floor(extract(epoch FROM o.reserved_at) * 1000),
     'isClosed', o.state = 'CLOSED')
   FROM orders o WHERE o.sale_id = w.sale_id AND o.rid = w.rid AND NOT ${isRefusedSql}) AS "order"
FROM (SELECT $1::text AS sale_id, * FROM unnest($2::text[], $3::text[]) WITH ORDINALITY AS u (account, key, nth) OFFSET 0) AS wanted,
LATERAL (
  SELECT coalesce(
    (SELECT entry_id FROM queue_entry WHERE ${isWaitingSql('wanted.sale_id', 'wanted.key')}),
    (SELECT max(entry_id) FROM queue_entry
     WHERE ${accountHasWonSql('wanted.sale_id', letterCaseKeySql('wanted.account'))} AND account_id = wanted.account)) AS entry_id
  OFFSET 0) AS own,
LATERAL (SELECT * FROM queue_entry WHERE sale_id = wanted.sale_id AND entry_id = own.entry_id AND own.entry_id IS NOT NULL OFFSET 0) AS w`;
