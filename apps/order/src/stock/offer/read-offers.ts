import {
  deliveredRate,
  type ChargeTerms,
  type ItemQuantity,
  type ItemWording,
  type Seller,
  type ShopTerms,
} from '@floodgate/contracts';
import { numbers, texts, type Database, type Transaction } from '@floodgate/platform';
import { chargeTermsSql } from '../../common/charges-sql.js';
import { hiddenLengthSql } from '../../common/hidden-length-sql.js';
import {
  countrySql,
  saleTitleSql,
  sellerSql,
  termsSql,
  unitPriceSql,
  wordingSql,
  type PricedOrderLine,
} from './offer-sql.js';

/** An order, as far as it names its offer. */
export interface OrderOfOffer {
  saleId: string;
  rid: string;
  items: readonly ItemQuantity[];
  reservedAt: Date;
  createdAt: Date;
  offeredAt: Date | null;
  pricedAt: Date | null;
  namedAt: Date | null;
}

/** What the buyer of an order saw at the click. */
export interface Offer extends ChargeTerms {
  saleTitle: string;
  /** The order's items, in its sequence. Goods have the tax rates of the order's country. */
  items: OfferedItem[];
  /** Whether the buyer pays when collecting the goods. */
  isPickup: boolean;
  /** Whether the sale was withdrawn since. */
  isWithdrawn: boolean;
  /** Read them with {@link termsOf}. */
  terms: ShopTerms | null;
}

export interface OfferedItem extends PricedOrderLine, Pick<ItemWording, 'title' | 'imageUrl'> {
  skuId: string;
  options: NonNullable<ItemWording['options']> | null;
}

// A refused reservation may name an item that the sale does not have. Such an item is shown by its id.
const offersSql = `
  SELECT o.rid, ${saleTitleSql('o')} AS "saleTitle", ${chargeTermsSql('s')}, s.collect_by_ms IS NOT NULL AS "isPickup",
    s.state = 'WITHDRAWN' AS "isWithdrawn",
    ${termsSql('o', 's.merchant_id')} AS terms, CASE WHEN s.shipping->'countryTaxRates' IS NOT NULL THEN ${countrySql('o')} END AS country,
    (SELECT json_agg(json_build_object('itemId', n."itemId", 'quantity', n.quantity, 'skuId', coalesce(i.sku_id, n."itemId"),
        'kind', coalesce(i.kind, 'goods'), 'taxRate', i.tax_rate, 'price', coalesce(${unitPriceSql('o', 'n."itemId"')}, 0),
        'title', coalesce(w.title, n."itemId"), 'options', w.options, 'imageUrl', w.image_url) ORDER BY n.place)
      FROM ROWS FROM (jsonb_to_recordset(o.items) AS ("itemId" text, quantity int)) WITH ORDINALITY AS n ("itemId", quantity, place)
        LEFT JOIN LATERAL (SELECT sku_id, kind, tax_rate FROM sale_item
          WHERE sale_id = o.sale_id AND item_id = n."itemId" OFFSET 0) AS i ON true
        LEFT JOIN LATERAL ${wordingSql('o', 'n."itemId"')} AS w ON true) AS items
  FROM (SELECT sale_id, rid, items, to_timestamp(offered_ms / 1000) AS offered_at, to_timestamp(priced_ms / 1000) AS priced_at,
      to_timestamp(named_ms / 1000) AS named_at, NULL::timestamptz AS reserved_at, to_timestamp(created_ms / 1000) AS created_at
    FROM unnest(${hiddenLengthSql('$1::text[]')}, $2::text[], $3::jsonb[], $4::float8[], $5::float8[], $6::float8[], $7::float8[])
      AS given (sale_id, rid, items, offered_ms, priced_ms, created_ms, named_ms)) AS o
    LEFT JOIN LATERAL (SELECT * FROM sale WHERE sale_id = o.sale_id OFFSET 0) AS s ON true`;

/** The offers of these orders, by order. Reads only their own items, with one statement. */
export async function readOffers(
  from: Database | Transaction,
  orders: readonly OrderOfOffer[],
): Promise<Map<string, Offer>> {
  if (orders.length === 0) return new Map();
  const rows = await from.query<Offer & { rid: string; country: string | null }>({
    name: 'offers-read',
    text: offersSql,
    values: [
      texts(orders.map(({ saleId }) => saleId)),
      texts(orders.map(({ rid }) => rid)),
      texts(orders.map(({ items }) => JSON.stringify(items))),
      numbers(orders.map((order) => (order.offeredAt ?? order.reservedAt).getTime())),
      numbers(orders.map((order) => (order.pricedAt ?? order.reservedAt).getTime())),
      numbers(orders.map(({ createdAt }) => createdAt.getTime())),
      numbers(orders.map((order) => namedAtOf(order).getTime())),
    ],
  });
  return new Map(rows.map(({ rid, country, ...offer }) => [rid, country ? deliveredTo(country, offer) : offer]));
}

/** The time from which an order's items take their titles, options and images. */
export const namedAtOf = ({ namedAt, offeredAt, reservedAt }: OrderOfOffer): Date => namedAt ?? offeredAt ?? reservedAt;

/** The titles that these items had at a time, by ID. It omits items that have never been reworded. */
export async function readTitles(
  database: Database,
  saleId: string,
  items: readonly ItemQuantity[],
  at: Date,
): Promise<Map<string, string>> {
  const rows = await database.query<{ itemId: string; title: string }>(
    `SELECT DISTINCT ON (item_id) item_id AS "itemId", title FROM offer_item
     WHERE sale_id = $1 AND item_id = ANY ($2::text[]) AND from_at <= $3 ORDER BY item_id, version DESC`,
    [saleId, texts(items.map(({ itemId }) => itemId)), at],
  );
  return new Map(rows.map(({ itemId, title }) => [itemId, title]));
}

const deliveredTo = (country: string, offer: Offer): Offer => ({
  ...offer,
  items: offer.items.map((item) =>
    item.kind === 'goods' ? { ...item, taxRate: deliveredRate(offer.shipping, country, item.taxRate).rate } : item,
  ),
});

export async function readOffer(from: Database | Transaction, order: OrderOfOffer): Promise<Offer> {
  return (await readOffers(from, [order])).get(order.rid)!;
}

/** The terms that the buyer saw. The order's row has older ones if the news of a change came after the order. */
export const termsOf = (order: { terms: ShopTerms | null }, offer: Offer): ShopTerms | null =>
  order.terms && (offer.terms ?? order.terms);

/** One of the order's own items. */
export const itemOf = (offer: Offer, itemId: string): OfferedItem =>
  offer.items.find((item) => item.itemId === itemId)!;

/** The seller in the offer of an order. Null: the merchant has never had a profile. */
export async function readSeller(from: Database | Transaction, saleId: string, rid: string): Promise<Seller | null> {
  const [row] = await from.query<{ seller: Seller | null }>({
    name: 'offer-seller',
    text: `SELECT ${sellerSql('o')} AS seller FROM orders o WHERE o.sale_id = $1 AND o.rid = $2`,
    values: [saleId, rid],
  });
  return row?.seller ?? null;
}
