import type { ItemQuantity, OrderLineView } from '@floodgate/contracts';
import { texts, type Database, type Transaction } from '@floodgate/platform';
import type { Declared } from './buyer-withdrawal.js';
import { orderLinesOf, standingOuts, type LinedOrder, type Move } from './order-lines.js';
import { buyerWithdrawalsSql, isRefundedByItemSql, movesSql, unusedCodesSql } from './order-lines-sql.js';
import type { OrderRow } from './order-row.js';

/*
 * Reads lines and adds moves. A transaction that decides by an order's lines locks the order's row first, and reads the
 * lines with a later statement. So of a parcel, a till and a refund, only one wins.
 */

export interface OrderLines {
  lines: OrderLineView[];
  /** Oldest first. Their count is the version of the lines. */
  moves: (Move & { atMs: number })[];
  /** The buyer's withdrawals, oldest first. */
  declared: Declared[];
}

/** One act that moves units of an order. */
export interface NewMove extends Pick<Move, 'kind' | 'cause'>, Partial<Pick<Move, 'causeId' | 'undoes'>> {
  rid: string;
  items: readonly ItemQuantity[];
}

interface Row {
  rid: string;
  vouchers: string[];
  unusedCodes: Record<string, number> | null;
  moves: OrderLines['moves'] | null;
  declared: Declared[] | null;
}

/** The lines of each of these orders, by id. One statement. */
export async function readOrderLines(
  from: Transaction | Database,
  orders: readonly (LinedOrder & Pick<OrderRow, 'saleId' | 'rid'>)[],
): Promise<Map<string, OrderLines>> {
  if (orders.length === 0) return new Map();
  const rows = await from.query<Row>({
    name: 'lines-read',
    text: `SELECT o.rid,
        ARRAY(SELECT i.item_id FROM unnest(string_to_array(o.item_ids, ' ')) AS w (item_id)
          JOIN LATERAL (SELECT item_id FROM sale_item WHERE sale_id = o.sale_id AND item_id = w.item_id
            AND kind = 'voucher' OFFSET 0) AS i ON true) AS vouchers,
        (SELECT json_object_agg(item_id, codes)
          FROM (SELECT item_id, count(*) AS codes FROM ${unusedCodesSql} AS u GROUP BY 1) AS n) AS "unusedCodes",
        (SELECT json_agg(json_build_object('number', number, 'itemId', item_id, 'quantity', quantity, 'kind', kind,
            'cause', cause, 'causeId', cause_id,
          'undoes', undoes, 'atMs', floor(extract(epoch FROM at) * 1000)) ORDER BY at, number, item_id) FROM ${movesSql} AS v) AS moves,
        (SELECT json_agg(json_build_object('number', number, 'items', items, 'reason', reason, 'declaredAtMs',
            floor(extract(epoch FROM declared_at) * 1000),
          'answeredAtMs', floor(extract(epoch FROM answered_at) * 1000), 'refundedItems', refunded_items, 'credit',
            credit, 'refundIds', refund_ids,
          'refundedAtMs', floor(extract(epoch FROM refunded_at) * 1000)) ORDER BY number) FROM ${buyerWithdrawalsSql} AS w) AS declared
      FROM unnest($1::text[], $2::text[], $3::text[]) AS o (sale_id, rid, item_ids)`,
    values: [
      texts(orders.map(({ saleId }) => saleId)),
      texts(orders.map(({ rid }) => rid)),
      texts(orders.map(({ items }) => items.map(({ itemId }) => itemId).join(' '))),
    ],
  });
  const found = new Map(rows.map((row) => [row.rid, row]));
  return new Map(
    orders.map((order) => {
      const { vouchers, unusedCodes, moves, declared } = found.get(order.rid)!;
      const lines = orderLinesOf(order, new Set(vouchers), unusedCodes ?? {}, moves ?? []);
      return [order.rid, { lines, moves: moves ?? [], declared: declared ?? [] }];
    }),
  );
}

export const readOrderLinesOf = async (from: Transaction | Database, order: OrderRow): Promise<OrderLines> =>
  (await readOrderLines(from, [order])).get(order.rid)!;

/**
 * Adds moves to locked orders of one sale. The caller announces the orders, so that fulfilment gets their new lines. A move never changes,
 * except that an erasure removes the number of a receipt.
 */
export async function addMoves(tx: Transaction, saleId: string, moves: readonly NewMove[]): Promise<void> {
  const acts = moves.filter(({ items }) => items.length > 0);
  if (acts.length === 0) return;
  await tx.query({
    name: 'moves-add',
    text: `INSERT INTO move (sale_id, rid, number, item_id, quantity, kind, cause, cause_id, undoes)
      SELECT $1, a.rid, a.number, i."itemId", i.quantity, a.kind, a.cause, a."causeId", a.undoes FROM (
        SELECT n.*, (SELECT coalesce(max(number), 0) FROM move WHERE sale_id = $1 AND rid = n.rid) + row_number()
          OVER (PARTITION BY n.rid ORDER BY n.ordinality) AS number
        FROM ROWS FROM (jsonb_to_recordset($2::jsonb) AS (rid text, kind text, cause text, "causeId" text, undoes int,
            items jsonb)) WITH ORDINALITY AS n
      ) AS a, jsonb_to_recordset(a.items) AS i ("itemId" text, quantity int)`,
    values: [saleId, JSON.stringify(acts)],
  });
}

/** Those of the payments whose orders go on, although all of their money goes back. */
export async function refundedByItem(tx: Transaction, paymentIds: readonly string[]): Promise<Set<string>> {
  if (paymentIds.length === 0) return new Set();
  const rows = await tx.query<{ paymentId: string }>(
    `SELECT p.payment_id AS "paymentId" FROM payment p WHERE p.payment_id = ANY ($1::text[]) AND p.pays AND ${isRefundedByItemSql}`,
    [texts(paymentIds)],
  );
  return new Set(rows.map(({ paymentId }) => paymentId));
}

/** The moves that take back what parcels have taken out of the house. A hand-over stays. */
export function undoParcels(rid: string, moves: readonly Move[]): NewMove[] {
  const shipped = standingOuts(moves).filter(({ cause }) => cause === 'parcel');
  return [...Map.groupBy(shipped, ({ number }) => number)].map(([undoes, parts]) => ({
    rid,
    kind: 'undone',
    cause: 'parcel',
    causeId: parts[0]!.causeId,
    undoes,
    items: parts.map(({ itemId, quantity }) => ({ itemId, quantity })),
  }));
}
