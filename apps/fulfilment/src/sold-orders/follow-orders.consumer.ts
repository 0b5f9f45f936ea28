import { isRehearsal, saleOfReservation, type OrderEvent, type SoldOrder } from '@floodgate/contracts';
import { Consume, type DeliveryOf } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { SaleUpdateStore } from '../events/sale-update.store.js';
import { RecipientService } from '../recipient/recipient.service.js';
import { SaleFinder } from './sale-finder.js';
import { SoldOrderStore } from './sold-order.store.js';
import { SoldSaleStore } from './sold-sale.store.js';

/** Messages about changes of an order that do not raise its version, such as a partial refund. */
const sameVersion: ReadonlySet<string> = new Set([
  'order.changed',
  'order.part-refunded',
  'payment.returned',
  'order.kept',
]);

/** Keeps the list of paid orders up to date. The comparison repairs what a lost message leaves behind. */
@Controller()
export class FollowOrdersConsumer {
  constructor(
    private readonly orders: SoldOrderStore,
    private readonly sales: SoldSaleStore,
    private readonly finder: SaleFinder,
    private readonly recipients: RecipientService,
    private readonly updates: SaleUpdateStore,
  ) {}

  @Consume('fulfilment.follow-orders', { batch: { sizeMax: 50, waitMs: 500 } })
  async follow(all: DeliveryOf<'fulfilment.follow-orders'>[]): Promise<void> {
    const newest = new Map<string, SoldOrder>();
    const changed = new Map<string, SoldOrder>();
    const moved = new Map<string, SoldOrder>();
    for (const { name, body } of all) {
      // The buyers of a rehearsal are virtual. An order that was replaced was never paid.
      if (isRehearsal(body.saleId) || name === 'order.replaced' || name === 'refund.wanted' || !('orders' in body))
        continue;
      const orders = sameVersion.has(name) ? changed : newest;
      for (const event of body.orders) {
        // A parcel has its own event.
        if (!event.byParcel) keepNewest(orders, event);
        keepNewest(moved, event);
      }
    }
    const wanted = all.flatMap(({ name, body }) => (name === 'refund.wanted' ? [body.saleId] : []));
    await this.finder.learn([
      ...wanted,
      ...[...newest.keys(), ...changed.keys()].map((rid) => saleOfReservation(rid)!),
    ]);
    await this.orders.follow([...newest.values()], [...changed.values()], [...moved.values()]);
    await this.recipients.follow(all);
    await this.updates.follow(all);
    for (const { name, body } of all) if (name === 'sale.purged') await this.sales.remove(body.saleId);
  }
}

/** Ignores an order that was never paid. */
function keepNewest(orders: Map<string, SoldOrder>, event: OrderEvent): void {
  const { rid, state, refunding, version, paidAtMs, items, reference = null, lines, linesVersion } = event;
  if (paidAtMs === undefined || state === 'QUEUED' || state === 'ORDERED') return;
  const known = orders.get(rid);
  if (known && (version - known.version || (linesVersion ?? 0) - (known.linesVersion ?? 0)) < 0) return;
  const order = { rid, version, paidAtMs, items, reference, lines, linesVersion };
  orders.set(rid, { ...order, state: refunding ? 'REFUNDING' : state });
}
