import { Database, texts } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { hiddenLengthSql } from '../../common/hidden-length-sql.js';
import { orderColumns, type OrderRow } from '../order/order-row.js';

export interface ShopOrderKey {
  merchantId: string;
  orderNumber: string;
}

/** Finds orders by the numbers under which shops have placed them. claim-order-numbers.ts assigns those numbers. */
@Injectable()
export class ShopOrderStore {
  constructor(private readonly database: Database) {}

  async find(key: ShopOrderKey): Promise<OrderRow | null> {
    return (await this.findAll([key]))[0]!;
  }

  /** Returns the orders in the sequence of `wanted`, with null for a number that no order has. */
  async findAll(wanted: readonly ShopOrderKey[]): Promise<(OrderRow | null)[]> {
    const rows = await this.database.query<OrderRow & { place: number }>({
      name: 'shop-orders-find',
      text: `SELECT w.place::int AS place, ${orderColumns}
        FROM unnest(${hiddenLengthSql('$1::text[]')}, $2::text[]) WITH ORDINALITY AS w (order_number, merchant_id, place),
          LATERAL (SELECT * FROM shop_order WHERE order_number = w.order_number AND merchant_id = w.merchant_id OFFSET 0) AS n,
          LATERAL (SELECT * FROM orders WHERE sale_id = n.sale_id AND rid = n.rid OFFSET 0) AS o`,
      values: [texts(wanted.map((key) => key.orderNumber)), texts(wanted.map((key) => key.merchantId))],
    });
    const byPlace = new Map(rows.map(({ place, ...order }) => [place, order]));
    return wanted.map((_, index) => byPlace.get(index + 1) ?? null);
  }

  /**
   * Marks an unused number as released, so that a reservation that is still on its way fails. If its order is being written right now,
   * this waits for the commit, and {@link find} then returns the order.
   */
  async releaseIfUnused({ merchantId, orderNumber }: ShopOrderKey): Promise<void> {
    await this.database.query(
      'INSERT INTO shop_order (order_number, merchant_id, released_at) VALUES ($1, $2, now()) ON CONFLICT DO NOTHING',
      [orderNumber, merchantId],
    );
  }
}
