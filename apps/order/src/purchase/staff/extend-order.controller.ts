import {
  accept,
  because,
  may,
  refuse,
  saleOfReservation,
  type Cause,
  type RequestOf,
  type ResponseOf,
} from '@floodgate/contracts';
import { Answers, isoTime, type Transaction } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { AdminActs } from '../../common/admin-acts.js';
import { readOffer } from '../../stock/offer/read-offers.js';
import { SaleStore } from '../../stock/sale/sale.store.js';
import { Deadlines } from '../deadline/deadlines.js';
import { OrderAnnouncer } from '../order/order-announcer.js';
import { noSuchOrder } from '../order/order-row.js';
import { publicState } from '../order/order-transitions.js';
import { orderView } from '../view/order-views.js';
import { StaffOrders, type FoundOrder } from './staff-orders.js';

/** Catches a mistyped date, which can't be taken back. It is also well within the life of the link in a winner's email. */
const heldMaxMs = 7 * 86_400_000;

/** Staff give one buyer more time to pay. */
@Controller()
export class ExtendOrderController {
  constructor(
    private readonly staffOrders: StaffOrders,
    private readonly sales: SaleStore,
    private readonly deadlines: Deadlines,
    private readonly announcer: OrderAnnouncer,
    private readonly acts: AdminActs,
  ) {}

  @Answers('extendOrder')
  async extend(request: RequestOf<'extendOrder'>): Promise<ResponseOf<'extendOrder'>> {
    const rid = request.path.id;
    if (saleOfReservation(rid) === null) return noSuchOrder();
    // Right after an outage, staff can get here before the sweeper has moved the deadline.
    await this.deadlines.credit([rid]);
    return this.staffOrders.inTurn(rid, (tx) => this.extendIn(tx, request));
  }

  /** The order's lock decides any race with its payment, expiry or cancellation. */
  private async extendIn(
    tx: Transaction,
    { actor, path, body }: RequestOf<'extendOrder'>,
  ): Promise<ResponseOf<'extendOrder'>> {
    const found = await this.staffOrders.lock(tx, actor, path.id);
    if ('ok' in found) return found;
    const { order, sale } = found;
    if (!may(actor, 'extend-orders', sale)) return noSuchOrder();
    const state = publicState(order.state, order.payBy);
    const payBy = new Date(body.payBy);
    const holdsUpSession = await this.sales.isExclusiveSession(tx, sale.saleId);
    const obstacle = obstacleOf(found) ?? timeError(found, payBy.getTime(), holdsUpSession);
    if (obstacle) return refuse('INVALID_TRANSITION', obstacle, { state });
    const extended = { ...order, payBy };
    if (payBy > order.payBy!) {
      if (!(await this.deadlines.extend(tx, order, payBy)))
        return refuse('INVALID_TRANSITION', 'payment-window-over', { state });
      await this.announcer.extended(tx, sale, extended);
      await this.acts.note(tx, {
        accountId: actor.accountId,
        action: 'extend-order',
        subject: order.rid,
        reason: body.reason ?? null,
        before: { payBy: order.payBy!.toISOString() },
        after: { payBy: payBy.toISOString() },
      });
    }
    return accept(orderView(extended, await readOffer(tx, order)));
  }
}

function obstacleOf({ order, sale }: FoundOrder): Cause | null {
  if (order.state !== 'PENDING') return 'order-not-payable';
  // The unpaid orders of a cancelled sale are closed a moment later.
  if (sale.state === 'WITHDRAWN') return 'order-sale-withdrawn';
  return sale.collectByMs === null ? null : 'paid-at-pickup';
}

function timeError({ order, sale }: FoundOrder, wantedMs: number, holdsUpSession: boolean): Cause | null {
  const currentMs = order.payBy!.getTime();
  if (wantedMs === currentMs) return null;
  if (wantedMs < currentMs) return because('deadline-not-later', { payBy: isoTime(currentMs) });
  const limits = [
    ['extension-too-long', order.createdAt.getTime() + heldMaxMs],
    ['extension-past-waitlist', sale.waitlistEndsAtMs ?? Infinity],
    ['extension-past-session', holdsUpSession ? sale.closesAtMs : Infinity],
  ] as const;
  const [reason, latestMs] = limits.reduce((one, other) => (other[1] < one[1] ? other : one));
  return wantedMs <= latestMs ? null : because(reason, { latest: isoTime(latestMs) });
}
