import { Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { Sale, SaleItem } from '../sale.js';

/** A product of a sale. `item` is the index of its first item. */
interface FoundProduct {
  saleId: string;
  item: number;
}

export const productNameOf = ({ product, title }: SaleItem): string => product ?? title;

/** The index in which merchants search the products of their own sales, drafts included. */
@Injectable()
export class SaleProducts {
  constructor(private readonly database: Database) {}

  /** Follows a change of a stored sale. Most changes, such as those of its stock, write nothing. */
  async note(tx: Transaction, before: Sale | null, after: Sale): Promise<void> {
    if (before?.items === after.items) return;
    const rows = rowsOf(after);
    if (before && rowsOf(before) === rows) return;
    if (before) await tx.query('DELETE FROM sale_product WHERE sale_id = $1', [after.id]);
    await tx.query(
      `INSERT INTO sale_product (sale_id, merchant_id, recency, item, kind, name, text)
       SELECT id, merchant_id, -position, p.* FROM sale, json_to_recordset($2) AS p (item int, kind text, name text, text text) WHERE id = $1`,
      [after.id, rows],
    );
  }

  /** The newest products whose titles or SKUs contain every word of the search, each name once. */
  find(merchantId: string, search: string, kind: SaleItem['kind'] | null, limit: number): Promise<FoundProduct[]> {
    const patterns = folded(search)
      .split(/\s+/)
      .map((word) => `%${word.replaceAll(/[\\%_]/g, String.raw`\$&`)}%`);
    return this.database.query<FoundProduct>(findSql, [merchantId, patterns, kind, limit]);
  }
}

/** Each step continues in the index where the last one stopped, so a search ends at its last product instead of sorting all matches. */
const findSql = `
WITH RECURSIVE found (sale_id, recency, item, names) AS (
  SELECT NULL::text, min(recency), -1, '{}'::text[] FROM sale_product WHERE merchant_id = $1
  UNION ALL
  SELECT next.* FROM found, LATERAL (
    SELECT p.sale_id, p.recency, p.item, found.names || p.name FROM sale_product p
    WHERE p.merchant_id = $1 AND (p.recency, p.item) > (found.recency, found.item)
      AND p.name <> ALL (found.names) AND p.text LIKE ALL ($2::text[]) AND ($3::text IS NULL OR p.kind = $3)
    ORDER BY p.recency, p.item LIMIT 1) AS next
  WHERE cardinality(found.names) < $4)
SELECT sale_id AS "saleId", item FROM found WHERE sale_id IS NOT NULL ORDER BY recency, item`;

const folded = (text: string): string => text.normalize('NFKC').toLowerCase();

/** One row per product and kind, as JSON. */
function rowsOf({ items }: Sale): string {
  const products = Map.groupBy(items.entries(), ([, item]) => `${item.kind} ${productNameOf(item)}`);
  const rows = products.values().map((variants) => {
    const [item, first] = variants[0]!;
    const name = productNameOf(first);
    const texts = [name, ...variants.flatMap(([, { title, skuId }]) => [title, skuId])];
    return { item, kind: first.kind, name: folded(name), text: folded(texts.join('\n')) };
  });
  return JSON.stringify(rows.toArray());
}
