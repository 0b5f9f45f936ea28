import { priceOf, refusePrice, type ChargeTerms, type ItemQuantity, type Refusal } from '@floodgate/contracts';
import { texts, type Transaction } from '@floodgate/platform';
import { chargeTermsSql } from '../../common/charges-sql.js';
import { priceAt, priceHistorySql, type PriceVersion } from './offer-history.js';

/** An item with its prices, and the terms of its sale that an order's total depends on. */
export interface PricedItem extends ChargeTerms {
  itemId: string;
  kind: string;
  price: number;
  priceHistory: PriceVersion[] | null;
  currency: string;
  /** Sold or not, and with those of later waves. */
  units: number;
  isPulled: boolean;
}

/** Those of these items that the sale has, by id. */
export async function readPricedItems(
  tx: Pick<Transaction, 'query'>,
  saleId: string,
  itemIds: readonly string[],
): Promise<Map<string, PricedItem>> {
  const rows = await tx.query<PricedItem>({
    name: 'priced-items',
    text: `SELECT i.item_id AS "itemId", i.kind, i.price::float8 AS price, ${priceHistorySql('$1', 'i.item_id')} AS "priceHistory",
        i.quota + i.later_units AS units, i.pulled_by IS NOT NULL AS "isPulled", s.currency, ${chargeTermsSql('s')}
      FROM sale_item i JOIN sale s USING (sale_id) WHERE i.sale_id = $1 AND i.item_id = ANY($2)`,
    values: [saleId, texts([...new Set(itemIds)])],
  });
  return new Map(rows.map((row) => [row.itemId, row]));
}

/**
 * Refuses a raffle entry whose order would cost more than its buyer accepts.
 * @param priced has all of the items
 */
export function refusalForTotal(
  priced: ReadonlyMap<string, PricedItem>,
  items: readonly ItemQuantity[],
  maxTotal: number | undefined,
  nowMs: number,
): Refusal | null {
  if (maxTotal === undefined) return null;
  const lines = items.map(({ itemId, quantity }) => {
    const item = priced.get(itemId)!;
    return { kind: item.kind, price: priceAt(item, nowMs, nowMs), quantity };
  });
  const sale = priced.get(items[0]!.itemId)!;
  const { amount } = priceOf(sale, lines);
  return amount > maxTotal ? refusePrice(amount, maxTotal, sale.currency) : null;
}
