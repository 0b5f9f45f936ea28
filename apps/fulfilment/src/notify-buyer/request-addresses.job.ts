import type { OrderDocumentView } from '@floodgate/contracts';
import { Database, Job, Outbox } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { OrderDocuments } from '../document/order-documents.js';
import { eventOf } from './order-event.js';
import { awaitsRecipientSql } from '../recipient/recipient.store.js';

const ordersMax = 1_000;
/** The most orders in one message. */
const webhooksMax = 200;

/** A paid order that was not checked yet. `checkedRid`: the last order of its sale that was. */
interface DueOrder {
  saleId: string;
  checkedRid: string;
  rid: string;
  isMissing: boolean;
}

/**
 * Many buyers give their address right after the payment, so an order is due 15 minutes later. Orders that were paid more than a day ago
 * are left to the shop.
 */
const dueSql = `SELECT s.sale_id AS "saleId", s.checked_rid AS "checkedRid", o.rid,
    NOT o.is_erased AND (o.state = 'PAID' OR o.owes_goods) AND ${awaitsRecipientSql} AS "isMissing"
  FROM sale_recipient s, LATERAL (
    SELECT o.rid, o.sale_id, o.paid_at, o.state, o.owes_goods, o.is_erased FROM sold_order o
    WHERE o.sale_id = s.sale_id AND o.state IN ('PAID', 'FULFILLED') AND o.delivery IN ('open', 'packed')
      AND o.paid_at BETWEEN greatest(s.checked_paid_at, now() - interval '1 day') AND now() - interval '15 minutes'
      AND (o.paid_at, o.rid) > (s.checked_paid_at, s.checked_rid)
    ORDER BY o.paid_at, o.rid LIMIT ${ordersMax}) AS o
  WHERE s.asked = 'address' ORDER BY s.sale_id, o.paid_at, o.rid`;

/** Asks buyers who have paid for their missing address, once. It reads the list of paid orders, so a purchase costs nothing more. */
@Injectable()
export class RequestAddressesJob {
  constructor(
    private readonly database: Database,
    private readonly documents: OrderDocuments,
    private readonly outbox: Outbox,
  ) {}

  @Job({ name: 'request-addresses', everyMs: 60_000 })
  async run(stopping: AbortSignal): Promise<void> {
    for (let hasMore = true; hasMore && !stopping.aborted;) {
      const due = await this.database.query<DueOrder>({ name: 'addresses-due', text: dueSql, values: [] });
      const sales = [...Map.groupBy(due, ({ saleId }) => saleId).values()];
      for (const orders of sales) await this.request(orders);
      hasMore = sales.some((orders) => orders.length === ordersMax);
    }
  }

  /** @param due orders of one sale, the last payment last */
  private async request(due: readonly DueOrder[]): Promise<void> {
    const { saleId, checkedRid, rid } = due.at(-1)!;
    const documents = await this.documents.of(due.filter(({ isMissing }) => isMissing).map((order) => order.rid));
    const orders = documents.filter(stillLacksAddress).map(eventOf);
    await this.database.transaction(async (tx) => {
      // Another instance may have checked these orders meanwhile.
      const moved = await tx.query(
        `UPDATE sale_recipient s SET checked_paid_at = o.paid_at, checked_rid = o.rid FROM sold_order o
         WHERE s.sale_id = $1 AND s.checked_rid = $2 AND o.rid = $3 RETURNING s.sale_id`,
        [saleId, checkedRid, rid],
      );
      if (moved.length === 0) return;
      for (let at = 0; at < orders.length; at += webhooksMax)
        await this.outbox.add(tx, 'order.address-requested', [{ saleId, orders: orders.slice(at, at + webhooksMax) }]);
    });
  }
}

/** The documents are newer than the list. */
const stillLacksAddress = ({ recipient, refunding, state }: OrderDocumentView): boolean =>
  !recipient && !refunding && state !== 'RELEASED';
