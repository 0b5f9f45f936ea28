import {
  saleOfReservation,
  type Money,
  type OrderDocumentView,
  type OrderOffer,
  type OrderPaymentView,
  type OrderRefundDocumentView,
  type RequestOf,
  type Seller,
} from '@floodgate/contracts';
import { Database, isoTime, neverSql, texts } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { readHeldOrders } from '../../payment/money-records/held-orders.js';
import { refundIdSql, refundMoneySql } from '../../purchase/money/payment-money.js';
import { orderColumns, type OrderRow } from '../../purchase/order/order-row.js';
import { keptUnits } from '../../purchase/order/refunded-units.js';
import { chargeTaxRatesOf } from '../../purchase/money/order-tax.js';
import { sellerSql } from '../../stock/offer/offer-sql.js';
import { readOffers, readSeller, termsOf } from '../../stock/offer/read-offers.js';

export type SaleOfOrder = Omit<OrderDocumentView['sale'], 'title'> & { isPaidInShop: boolean };

/** Refund `r` waits for staff, because the provider has refused it or the buyer's bank has sent it back. */
export const hasFailedSql = `r.state = 'WAITING' AND r.next_attempt_at = ${neverSql} AND r.failed_at IS NOT NULL`;

const paymentsOfOrders = `unnest($1::text[], $2::text[]) AS o (sale_id, rid)
  JOIN LATERAL (SELECT * FROM payment WHERE sale_id = o.sale_id AND rid = o.rid OFFSET 0) AS p ON true`;

interface MoneyRow {
  rid: string;
  id: string;
  amount: number;
  currency: string;
  createdAt: Date;
}
type PaymentRow = MoneyRow &
  Pick<OrderPaymentView, 'provider' | 'state' | 'pays'> & {
    updatedAt: Date;
    reference: string | null;
    paid: Money | null;
    dispute: NonNullable<OrderPaymentView['dispute']> | null;
  };
type RefundRow = MoneyRow &
  Pick<OrderRefundDocumentView, 'paymentId' | 'items' | 'reason'> & {
    money: Money;
    madeAt: Date | null;
    failedAt: Date | null;
    shipping: number | null;
    isChargeback: boolean;
    reinstated: number;
  };

/** Reads the sales, payments and refunds of a batch of orders. */
@Injectable()
export class OrderDocumentStore {
  constructor(private readonly database: Database) {}

  async sales(orders: readonly OrderRow[]): Promise<Map<string, SaleOfOrder>> {
    const rows = await this.database.query<SaleOfOrder>({
      name: 'document-sales',
      text: 'SELECT sale_id AS id, merchant_id AS "merchantId", is_paid_in_shop AS "isPaidInShop" FROM sale WHERE sale_id = ANY ($1::text[])',
      values: [texts([...new Set(orders.map(({ saleId }) => saleId))])],
    });
    return new Map(rows.map((sale) => [sale.id, sale]));
  }

  chargeTaxRates({ sale, id, items }: OrderDocumentView): ReturnType<typeof chargeTaxRatesOf> {
    return chargeTaxRatesOf(this.database, { saleId: sale.id, rid: id, items });
  }

  held(request: RequestOf<'find-held-orders'>): ReturnType<typeof readHeldOrders> {
    return readHeldOrders(this.database, request);
  }

  /** The seller in the offer of an order. */
  seller({ sale, id }: OrderDocumentView): Promise<Seller | null> {
    return readSeller(this.database, sale.id, id);
  }

  /** Orders that do not exist are left out. */
  async offers(rids: readonly string[]): Promise<(OrderOffer & { rid: string })[]> {
    const orders = await this.database.query<OrderRow & { seller: Seller | null }>({
      name: 'document-offers',
      text: `SELECT ${orderColumns}, ${sellerSql('o')} AS seller FROM unnest($1::text[], $2::text[]) AS wanted (sale_id, rid)
        JOIN LATERAL (SELECT * FROM orders WHERE sale_id = wanted.sale_id AND rid = wanted.rid OFFSET 0) AS o ON true`,
      values: [texts(rids.map((rid) => saleOfReservation(rid) ?? '')), texts(rids)],
    });
    const offers = await readOffers(this.database, orders);
    return orders.map((order) => {
      const { rid, seller, createdAt } = order;
      const offer = offers.get(rid)!;
      const { saleTitle, items, isPickup } = offer;
      return {
        rid,
        saleTitle,
        items,
        keptUnits: keptUnits(order),
        isPickup,
        seller,
        terms: termsOf(order, offer),
        createdAtMs: createdAt.getTime(),
      };
    });
  }

  /** By order, oldest first. */
  async payments(orders: readonly OrderRow[]): Promise<Map<string, OrderPaymentView[]>> {
    const rows = await this.database.query<PaymentRow>({
      name: 'document-payments',
      text: `SELECT p.rid, p.payment_id AS id, p.provider, p.amount::float8 AS amount, p.currency, p.state, p.pays,
          p.created_at AS "createdAt", p.updated_at AS "updatedAt", s.reference, s.paid,
          (SELECT state FROM dispute WHERE payment_id = p.payment_id) AS dispute
        FROM ${paymentsOfOrders} LEFT JOIN outside_money s ON s.payment_id = p.payment_id ORDER BY p.created_at, p.payment_id`,
      values: keysOf(orders),
    });
    return byOrder(rows, paymentView);
  }

  /** By order, oldest first. */
  async refunds(orders: readonly OrderRow[]): Promise<Map<string, OrderRefundDocumentView[]>> {
    const rows = await this.database.query<RefundRow>({
      name: 'document-refunds',
      text: `SELECT p.rid, ${refundIdSql} AS id, p.payment_id AS "paymentId", r.items, r.shipping::float8 AS shipping,
          r.amount::float8 AS amount, r.currency, ${refundMoneySql} AS money, r.reason, r.created_at AS "createdAt", r.is_chargeback AS "isChargeback", r.reinstated,
          CASE WHEN r.state = 'DONE' THEN r.updated_at END AS "madeAt", CASE WHEN ${hasFailedSql} THEN r.failed_at END AS "failedAt"
        FROM ${paymentsOfOrders} JOIN LATERAL (SELECT * FROM refund WHERE payment_id = p.payment_id OFFSET 0) AS r ON true
        ORDER BY r.created_at, r.number`,
      values: keysOf(orders),
    });
    return byOrder(rows, ({ id, paymentId, items, shipping, reason, createdAt, madeAt, failedAt, ...row }) => ({
      id,
      paymentId,
      amount: row.money,
      items,
      ...(shipping === null ? {} : { shipping: amountOf({ ...row, amount: shipping }) }),
      reason,
      createdAt: isoTime(createdAt.getTime()),
      // A chargeback is made when it's booked, and only its reversal updates it.
      madeAt: madeAt && isoTime((row.isChargeback ? createdAt : madeAt).getTime()),
      ...(row.isChargeback && { chargeback: true }),
      ...(row.reinstated > 0 && {
        reversal: { amount: amountOf({ ...row, amount: row.reinstated }), at: isoTime(madeAt!.getTime()) },
      }),
      ...(failedAt && { failedAt: isoTime(failedAt.getTime()) }),
    }));
  }

  /** Those of the sales whose records were deleted. */
  async purgedOf(saleIds: readonly string[]): Promise<Set<string>> {
    const rows = await this.database.query<{ saleId: string }>({
      name: 'document-purged',
      text: 'SELECT sale_id AS "saleId" FROM sale_purge WHERE sale_id = ANY ($1::text[])',
      values: [texts(saleIds)],
    });
    return new Set(rows.map(({ saleId }) => saleId));
  }
}

const paymentView = ({
  id,
  provider,
  state,
  pays,
  reference,
  paid,
  dispute,
  ...row
}: PaymentRow): OrderPaymentView => ({
  id,
  provider,
  amount: paid && paid.currency !== row.currency ? paid : amountOf(row),
  ...(reference === null ? {} : { reference }),
  ...(paid === null ? {} : { paid }),
  state,
  pays,
  ...(dispute && { dispute }),
  createdAt: isoTime(row.createdAt.getTime()),
  updatedAt: isoTime(row.updatedAt.getTime()),
});

const amountOf = ({ amount, currency }: Pick<MoneyRow, 'amount' | 'currency'>): Money => ({ amount, currency });
const keysOf = (orders: readonly OrderRow[]): string[] => [
  texts(orders.map(({ saleId }) => saleId)),
  texts(orders.map(({ rid }) => rid)),
];

function byOrder<R extends MoneyRow, V>(rows: readonly R[], viewOf: (row: R) => V): Map<string, V[]> {
  const groups = Map.groupBy(rows, ({ rid }) => rid);
  return new Map([...groups].map(([rid, group]) => [rid, group.map(viewOf)]));
}
