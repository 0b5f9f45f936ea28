import { accept, awaitsFirstDelivery, refuse, type RequestOf, type Outcome } from '@floodgate/contracts';
import { Answers, Database } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { OrderEnding } from '../../../purchase/ending/order-ending.js';
import { IdempotencyKeyStore, type KeyScope } from '../../../purchase/idempotency/idempotency-key.store.js';
import { isLive } from '../../../purchase/order/order-lines.js';
import { readOrderLinesOf } from '../../../purchase/order/order-lines.store.js';
import { noSuchOrder } from '../../../purchase/order/order-row.js';
import { OrderStore } from '../../../purchase/order/order.store.js';
import { publicState } from '../../../purchase/order/order-transitions.js';
import { lockStock } from '../../../stock/ledger/lane-stock.js';
import { SaleStore } from '../../../stock/sale/sale.store.js';
import type { Cancelled } from './cancel-order.js';

/** Cancels a paid order that has no address, because its buyer may live in a country that the sale does not serve. */
@Controller()
export class CancelPaidController {
  constructor(
    private readonly database: Database,
    private readonly orders: OrderStore,
    private readonly sales: SaleStore,
    private readonly keys: IdempotencyKeyStore,
    private readonly ending: OrderEnding,
  ) {}

  /** Starts the refund of all its money. Refuses with INVALID_TRANSITION if it awaits no parcel, or the buyer has got a part of it. */
  @Answers('cancel-paid-order')
  async cancel({ rid, accountId, key }: RequestOf<'cancel-paid-order'>): Promise<Outcome<Cancelled>> {
    const found = await this.orders.find(rid, accountId);
    if (!found) return noSuchOrder();
    const { saleId, lane } = found;
    const scope: KeyScope = { accountId, route: 'cancel-order', subject: rid, key };
    return this.database.transaction(async (tx) => {
      await lockStock(tx, saleId, new Map([[lane, []]]));
      const order = await this.orders.lock(tx, rid);
      const sale = await this.sales.read(tx, saleId);
      if (!order || !sale) return noSuchOrder();
      const isCancelled = !isLive(order) && order.cause === 'cancelled-by-buyer';
      if (!isCancelled) {
        const { lines } = await readOrderLinesOf(tx, order);
        if (sale.collectByMs !== null || !awaitsFirstDelivery(lines))
          return refuse('INVALID_TRANSITION', 'order-not-cancellable', {
            state: publicState(order.state, order.payBy),
          });
        await this.ending.begin(tx, saleId, [rid], 'cancelled-by-buyer', sale.state === 'WITHDRAWN');
      }
      // Buyers see an order as PAID until its money is back.
      const cancelled = { id: rid, state: 'PAID' };
      const { first } = await this.keys.bind(tx, scope, { fingerprint: '', status: 202, body: cancelled });
      return accept({ replayed: !first, cancelled });
    });
  }
}
