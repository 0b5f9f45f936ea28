import { isRehearsal, owedGoods, type MessageBody, type OrderEvent } from '@floodgate/contracts';
import { Database, deleteRows, type DeliveryOf } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { Households } from './household/households.js';
import { RecipientStore } from './recipient.store.js';

/** Keeps recipients as long as their orders need them, and notes what each sale asks its buyers for, and when it opens. */
@Injectable()
export class RecipientService {
  constructor(
    private readonly database: Database,
    private readonly recipients: RecipientStore,
    private readonly households: Households,
  ) {}

  /** Messages may come again. */
  async follow(all: DeliveryOf<'fulfilment.follow-orders'>[]): Promise<void> {
    for (const { name, body } of all) {
      if (isRehearsal(body.saleId)) continue;
      if (name === 'sale.approved' || name === 'sale.changed') await this.noteSale(body);
      else if (name === 'sale.purged') await this.forgetSale(body.saleId);
      else if (name === 'order.replaced') await this.replace(body);
      else if (name === 'order.closed' || name === 'order.fulfilled') await this.settle(body);
      else if (name === 'order.changed') await this.settleFulfilled(body);
    }
  }

  private async noteSale(sale: MessageBody<'sale.approved' | 'sale.changed'>): Promise<void> {
    const { saleId, version, recipient } = sale;
    await this.database.query(
      `INSERT INTO sale_recipient AS s (sale_id, version, asked) VALUES ($1, $2, $3)
       ON CONFLICT (sale_id) DO UPDATE SET version = $2, asked = $3 WHERE s.version < $2`,
      [saleId, version, recipient ?? 'none'],
    );
  }

  private replace({ orders }: MessageBody<'order.replaced'>): Promise<void> {
    const rids = orders.map(({ replacedBy }) => replacedBy);
    return this.database.transaction((tx) =>
      this.households.changing(tx, rids, async () => {
        for (const { rid, replacedBy } of orders) await this.recipients.replace(tx, rid, replacedBy);
      }),
    );
  }

  /** The orders are over: handed over, given back, or released without a payment. */
  private settle({ orders }: MessageBody<'order.closed'>): Promise<void> {
    const ridsOf = (isUnpaid: boolean): string[] =>
      orders.filter((order) => !owesGoods(order) && wasNeverPaid(order) === isUnpaid).map(({ rid }) => rid);
    return this.database.transaction(async (tx) => {
      // Units were missing at a pickup, and the buyer has got the others as a new order.
      for (const { rid, replacedBy } of orders) {
        if (replacedBy === undefined) continue;
        await this.recipients.replace(tx, rid, replacedBy);
        await this.recipients.settle(tx, [replacedBy]);
      }
      await this.recipients.release(tx, ridsOf(true));
      await this.recipients.settle(tx, ridsOf(false));
    });
  }

  /** An order with codes is FULFILLED before its goods are handed over or refunded. A parcel settles it when it is shipped. */
  private async settleFulfilled({ saleId, orders }: MessageBody<'order.changed'>): Promise<void> {
    const over = orders.filter(({ state, lines, byParcel }) => state === 'FULFILLED' && lines && !byParcel);
    if (over.length > 0) await this.settle({ saleId, orders: over });
  }

  private async forgetSale(saleId: string): Promise<void> {
    // The ids of a sale's orders begin with its own id and a dot; "/" follows the dot.
    await deleteRows(this.database, 'recipient', "rid > $1 || '.' AND rid < $1 || '/'", [saleId]);
    await this.database.query('DELETE FROM sale_recipient WHERE sale_id = $1', [saleId]);
  }
}

const owesGoods = ({ lines = [] }: OrderEvent): boolean => owedGoods(lines).length > 0;
const wasNeverPaid = ({ state, paidAtMs }: OrderEvent): boolean => state === 'RELEASED' && paidAtMs === undefined;
