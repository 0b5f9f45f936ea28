import { accept, because, refuse, type Outcome, type View } from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import { noSuchOrder } from '../../../purchase/order/order-row.js';
import type { Partner } from '../account/partner.store.js';
import type { OrderCall, PartnerCall, RefundCall } from '../dialect/dialect.js';
import { LaneWriter } from '../order/lane-writer.js';
import { OfferStore, type Placed } from '../order/offer.store.js';
import { OrderDriver } from '../order/order-driver.js';
import { viewOf, type PartnerOrder } from '../order/partner-order.js';
import { PartnerOrderStore, type NewOrder } from '../order/partner-order.store.js';
import { PartnerTaskStore } from '../order/partner-task.store.js';

type PartnerResult = Outcome<View.PartnerOrderView[]>;

/** Serves the calls of partners: first stores what the partner wants, then works on the order until the response is due. */
@Injectable()
export class PartnerService {
  constructor(
    private readonly orders: PartnerOrderStore,
    private readonly offers: OfferStore,
    private readonly driver: OrderDriver,
    private readonly writer: LaneWriter,
    private readonly tasks: PartnerTaskStore,
  ) {}

  /** @param untilMs by `performance.now()` */
  async serve(partner: Partner, call: PartnerCall, untilMs: number): Promise<PartnerResult> {
    if (call.kind === 'refund') return this.refund(partner, call, untilMs);
    if (call.kind !== 'query') return this.order(partner, call, untilMs);
    const keys = [...new Set(call.orderIds)].map((orderId) => ({ partner: partner.name, orderId }));
    const found = await Promise.all(keys.map((key) => this.orders.find(key)));
    return accept(found.filter((order) => order !== null).map(viewOf));
  }

  private async order(partner: Partner, call: OrderCall, untilMs: number): Promise<PartnerResult> {
    const { kind, orderId, skuId, quantity, paid } = call;
    const wanted = { partner: partner.name, orderId, skuId, quantity, paid };
    const placed = await this.offers.placeOf(partner, call);
    if (placed) await this.note({ ...wanted, state: kind === 'issue' ? 'ISSUING' : 'PRE_ORDERED' }, placed);
    // The partner refunds the buyer after this response, so no later attempt may succeed.
    else if (kind === 'issue')
      await this.orders.note({ ...wanted, rids: [], state: 'FAILED', reason: 'ITEM_NOT_FOUND' });
    const order = await this.orders.find(wanted);
    if (!order)
      return accept([
        { id: orderId, state: 'REFUSED', reason: 'ITEM_NOT_FOUND', skuId, quantity, payBy: null, vouchers: [] },
      ]);
    if (order.skuId !== null && (order.skuId !== skuId || order.quantity !== quantity))
      return refuse(
        'IDEMPOTENCY_KEY_REUSED',
        because('partner-order-differs', { quantity: order.quantity, skuId: order.skuId }),
      );
    return this.finish(order, kind, untilMs);
  }

  private note(wanted: Omit<NewOrder, 'rids'>, { accounts, ...placed }: Placed): Promise<void> {
    const order = { ...wanted, ...placed };
    return accounts.length > 0 ? this.orders.noteInOneSession(order, accounts) : this.orders.note(order);
  }

  private async refund({ name }: Partner, call: RefundCall, untilMs: number): Promise<PartnerResult> {
    const key = { partner: name, orderId: call.orderId };
    // If the issue comes later, it must find the order cancelled.
    if (call.codes === null || call.codes.length === 0)
      await this.orders.note({ ...key, state: 'CANCELLED', skuId: null, quantity: 0, rids: [] });
    const before = await this.orders.find(key);
    const refusal = before && (await this.writer.write(before, call));
    if (refusal) return refusal;
    const order = before && (await this.orders.find(key));
    return order ? this.finish(order, call.kind, untilMs) : noSuchOrder();
  }

  private async finish(found: PartnerOrder, kind: PartnerCall['kind'], untilMs: number): Promise<PartnerResult> {
    const { order, isDone } = await this.driver.drive(found, Math.max(1, untilMs - performance.now()));
    if (order.state === 'ISSUING') await this.tasks.promiseCallback(order);
    // The response to a late pre-order may not have the codes, so it does not replace the callback.
    else if (isDone && kind !== 'pre-order') await this.tasks.responded(order);
    return accept([viewOf(order)]);
  }
}
