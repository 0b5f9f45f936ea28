import type { Activity, Shop, StoredSaleState } from '@floodgate/contracts';
import { isoTime, type Database, type Statement, type Transaction } from '@floodgate/platform';
import type { Proposal, Sale, SaleContent } from './sale.js';

/** A row of the table `sale`, as the Postgres driver returns it. */
export interface SaleRow {
  id: string;
  position: number;
  merchant_id: string;
  state: StoredSaleState;
  version: number;
  title: string;
  description: string | null;
  image_urls: string[] | null;
  mode: SaleContent['mode'];
  opens_at: Date;
  closes_at: Date;
  payment_window_seconds: number;
  collect_by: Date | null;
  late_payment: SaleContent['latePayment'];
  after_decline: SaleContent['afterDecline'];
  returns: SaleContent['returns'];
  recipient: SaleContent['recipient'];
  limits: SaleContent['limits'];
  challenge: SaleContent['challenge'];
  codes: SaleContent['codes'];
  audience: SaleContent['audience'];
  /** In rows that older versions have written, items have no `number`. */
  items: (Omit<Sale['items'][number], 'number'> & { number?: number })[];
  former_items: Sale['formerItems'];
  rid_secret: string;
  lanes: number;
  edited_by: string;
  submitted_by: string | null;
  approved_by: string | null;
  arm_error: string | null;
  rejection_reason: string | null;
  never_opened: boolean;
  ended_at: Date | null;
  proposal: Proposal | null;
  arm_asks: number;
  archived: boolean;
  purged_at: Date | null;
  shop: Shop | null;
  activity: Activity | null;
  copied_from: string | null;
  created_at: Date;
  updated_at: Date;
}

/**
 * The columns that are written only when a sale is created. {@link changing} has the columns that every change writes. Each column has a
 * function that returns its value, so that statements cannot mix up the order.
 */
const bornWith = {
  id: (sale: Sale) => sale.id,
  merchant_id: (sale: Sale) => sale.merchantId,
  rid_secret: (sale: Sale) => sale.ridSecret,
  created_at: (sale: Sale) => new Date(sale.createdAtMs),
  copied_from: (sale: Sale) => sale.copiedFrom ?? null,
};
const changing = {
  state: (sale: Sale) => sale.state,
  version: (sale: Sale) => sale.version,
  title: (sale: Sale) => sale.title,
  description: (sale: Sale) => sale.description ?? null,
  image_urls: (sale: Sale) => sale.imageUrls ?? null,
  mode: (sale: Sale) => sale.mode,
  opens_at: (sale: Sale) => new Date(sale.opensAtMs),
  closes_at: (sale: Sale) => new Date(sale.closesAtMs),
  payment_window_seconds: (sale: Sale) => sale.paymentWindowSeconds,
  collect_by: (sale: Sale) => (sale.collectByMs === null ? null : new Date(sale.collectByMs)),
  late_payment: (sale: Sale) => sale.latePayment,
  after_decline: (sale: Sale) => sale.afterDecline,
  returns: (sale: Sale) => sale.returns,
  recipient: (sale: Sale) => sale.recipient,
  limits: (sale: Sale) => JSON.stringify(sale.limits),
  challenge: (sale: Sale) => sale.challenge,
  codes: (sale: Sale) => sale.codes,
  audience: (sale: Sale) => sale.audience && JSON.stringify(sale.audience),
  items: (sale: Sale) => JSON.stringify(sale.items),
  former_items: (sale: Sale) => JSON.stringify(sale.formerItems),
  edited_by: (sale: Sale) => sale.editedBy,
  submitted_by: (sale: Sale) => sale.submittedBy,
  approved_by: (sale: Sale) => sale.approvedBy,
  arm_error: (sale: Sale) => sale.armError,
  rejection_reason: (sale: Sale) => sale.rejectionReason,
  never_opened: (sale: Sale) => sale.neverOpened,
  proposal: (sale: Sale) => sale.proposal && JSON.stringify(sale.proposal),
  ended_at: (sale: Sale) => (sale.endedAtMs === undefined ? null : new Date(sale.endedAtMs)),
  lanes: (sale: Sale) => sale.lanes,
  activity_id: (sale: Sale) => sale.activity?.id ?? null,
  updated_at: (sale: Sale) => new Date(sale.updatedAtMs),
};

export const selectSaleSql = `SELECT position, arm_asks, archived, purged_at, ${Object.keys({ ...bornWith, ...changing }).join(', ')},
  (SELECT profile FROM shop WHERE shop.merchant_id = sale.merchant_id) AS shop,
  (SELECT json_strip_nulls(json_build_object('id', a.id, 'title', a.title, 'oneSessionPerBuyer', nullif(a.one_session_per_buyer, false)))
   FROM activity a WHERE a.id = sale.activity_id) AS activity FROM sale`;

/** Without the texts, prices and pictures of the items, so that a list of large sales is quick. */
export const briefSaleSql = selectSaleSql.replace(
  ' items,',
  ` (SELECT jsonb_agg(jsonb_build_object('quota', item -> 'quota')) FROM jsonb_array_elements(items) AS item) AS items,`,
);

export const publishedSql = `${selectSaleSql}
WHERE state NOT IN ('DRAFT', 'SUBMITTED', 'REJECTED') AND id > $1 AND closes_at > $2 AND changed_in >= $4::text::xid8
ORDER BY id LIMIT $3`;

/** The sales that a `WHERE` clause selects. It may go on with `ORDER BY`, `LIMIT` and `FOR UPDATE`. */
export async function selectSales(from: Database | Transaction, where: string, values?: unknown[]): Promise<Sale[]> {
  const rows = await from.query<SaleRow>(`${selectSaleSql} WHERE ${where}`, values);
  return rows.map(saleOf);
}

/** Reads a sale, and locks its row until the transaction ends. */
export const lockSale = async (tx: Transaction, id: string): Promise<Sale | undefined> =>
  (await selectSales(tx, 'id = $1 FOR UPDATE', [id]))[0];

export function insertSale(sale: Sale): Statement {
  const columns = { ...bornWith, ...changing };
  const places = Object.keys(columns).map((_, index) => `$${index + 1}`);
  return {
    text: `INSERT INTO sale (${Object.keys(columns).join(', ')}) VALUES (${places.join(', ')})`,
    values: Object.values(columns).map((value) => value(sale)),
  };
}

export function updateSale(sale: Sale): Statement {
  const settings = Object.keys(changing).map((column, index) => `${column} = $${index + 2}`);
  return {
    text: `UPDATE sale SET ${settings.join(', ')} WHERE id = $1`,
    values: [sale.id, ...Object.values(changing).map((value) => value(sale))],
  };
}

export function saleOf(row: SaleRow): Sale {
  return {
    id: row.id,
    state: row.state,
    version: row.version,
    title: row.title,
    ...(row.description === null ? {} : { description: row.description }),
    ...(row.image_urls === null ? {} : { imageUrls: row.image_urls }),
    merchantId: row.merchant_id,
    mode: row.mode,
    opensAtMs: row.opens_at.getTime(),
    closesAtMs: row.closes_at.getTime(),
    paymentWindowSeconds: row.payment_window_seconds,
    collectByMs: row.collect_by && row.collect_by.getTime(),
    latePayment: row.late_payment,
    afterDecline: row.after_decline,
    returns: row.returns,
    recipient: row.recipient,
    limits: row.limits,
    challenge: row.challenge,
    codes: row.codes,
    audience: row.audience,
    // An item without a number gets the number of its position, from which older versions made its id.
    items: row.items.map((item, index) => ({ ...item, number: item.number ?? index + 1 })),
    formerItems: row.former_items,
    editedBy: row.edited_by,
    submittedBy: row.submitted_by,
    approvedBy: row.approved_by,
    armError: row.arm_error,
    rejectionReason: row.rejection_reason,
    neverOpened: row.never_opened,
    ...endOf(row),
    ...(row.proposal ? { proposal: row.proposal } : {}),
    ...(row.arm_asks > 0 ? { isCopied: true } : {}),
    ...(row.archived ? { archived: true } : {}),
    ...(row.shop ? { shop: row.shop } : {}),
    ...(row.activity ? { activity: row.activity } : {}),
    ...(row.copied_from ? { copiedFrom: row.copied_from } : {}),
    ...(row.purged_at ? { purgedAtMs: row.purged_at.getTime() } : {}),
    ridSecret: row.rid_secret,
    lanes: row.lanes,
    createdAtMs: row.created_at.getTime(),
    updatedAtMs: row.updated_at.getTime(),
  };
}

/** For a sale that an older version has ended, the time of its last change stands for the end. */
function endOf({ state, ended_at: endedAt, updated_at: updatedAt }: SaleRow): Pick<Sale, 'endedAtMs'> {
  const end = endedAt ?? (state === 'ENDED' || state === 'WITHDRAWN' ? updatedAt : null);
  return end ? { endedAtMs: end.getTime() } : {};
}

/** The fields of a sale that the audit log records. The secret must not be among them. */
export function auditedPart(sale: Sale): Record<string, unknown> {
  const {
    ridSecret: _secret,
    createdAtMs: _birth,
    updatedAtMs: _write,
    opensAtMs,
    closesAtMs,
    audience,
    formerItems: _numbers,
    archived: _archived,
    purgedAtMs: _purge,
    shop: _shop,
    endedAtMs: _end,
    isCopied: _copy,
    proposal,
    ...rest
  } = sale;
  // Only the number of accounts, because a list of accounts may have a megabyte.
  const shown = audience && { accounts: audience.accounts.length, byCode: audience.byCode };
  // At the top level, the account is replaced by a pseudonym.
  const proposed = proposal ? { proposedBy: proposal.by, proposedChanges: proposal.changes } : {};
  return { ...rest, ...proposed, audience: shown, opensAt: isoTime(opensAtMs), closesAt: isoTime(closesAtMs) };
}
