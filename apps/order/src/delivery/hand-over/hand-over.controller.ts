import {
  accept,
  merchantOf,
  refuse,
  refuseField,
  saleOfReservation,
  type Actor,
  type ResponseOf,
  type RequestOf,
  type Refusal,
  type View,
} from '@floodgate/contracts';
import type { ProviderPayment } from '@floodgate/payment-providers';
import { Answers, Database, RequestClient, type Transaction } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { orRefusal, Refused } from '../../common/refused.js';
import { unlessDown } from '../../common/unless-down.js';
import { ShopMoney } from '../../payment/outside/shop-money.js';
import { outsideName } from '../../payment/provider/outside-provider.js';
import { PaymentWebhookHandler } from '../../payment/race/payment-webhook-handler.js';
import { readHeldOrders } from '../../payment/money-records/held-orders.js';
import { openOf } from '../../purchase/order/buyer-withdrawal.js';
import { isLive } from '../../purchase/order/order-lines.js';
import { readOrderLinesOf } from '../../purchase/order/order-lines.store.js';
import { noSuchOrder, type OrderRow } from '../../purchase/order/order-row.js';
import { publicState } from '../../purchase/order/order-transitions.js';
import { StaffOrders, type FoundOrder } from '../../purchase/staff/staff-orders.js';
import { readCopiedSale } from '../../queue/state/queue-sales.js';
import { HandOverOrder, notPaid } from './hand-over-order.js';

type HandOverRequest = RequestOf<'handOverOrder'>['body'];
/** `flagged`: the order still awaits its household review, but its goods have left. `unknown`: fulfilment is down. */
type Household = 'held' | 'flagged' | 'unknown' | null;

interface Concerns {
  hold: View.OrderHold | null;
  hasWithdrawn: boolean;
}

/** Staff hand goods over. If the buyer pays at that moment, this also records the payment. */
@Controller()
export class HandOverController {
  constructor(
    private readonly database: Database,
    private readonly staffOrders: StaffOrders,
    private readonly handOver: HandOverOrder,
    private readonly money: ShopMoney,
    private readonly webhooks: PaymentWebhookHandler,
    private readonly client: RequestClient,
  ) {}

  /**
   * Repeated with the same `reference`, it returns the same. Refusals: INVALID_REQUEST, NOT_FOUND, INSUFFICIENT_STOCK,
   * OVERLOADED, UNAVAILABLE, and INVALID_TRANSITION, with `handedOverAt` if another till was first.
   */
  @Answers('handOverOrder')
  async give({
    actor,
    path: { id: rid },
    body: request,
  }: RequestOf<'handOverOrder'>): Promise<ResponseOf<'handOverOrder'>> {
    // Fulfilment is asked first, because no transaction may wait for another service while it holds the lane's lock.
    const household = await this.householdOf(rid);
    const begin = (tx: Transaction) => this.begin(tx, actor, rid, request, household);
    const begun = await orRefusal(() => this.staffOrders.inTurn(rid, begin));
    if ('ok' in begun) return begun;
    if (begun.payment) await this.webhooks.handleResponse(outsideName, begun.payment);
    return this.database.transaction(async (tx) => {
      const found = await this.find(tx, actor, begun.order.rid);
      if ('ok' in found) return found;
      // The goods count as gone by now, so a refund that came meanwhile does not change the response.
      const order = isRefunded(found.order)
        ? found.order
        : await this.handOver.fulfil(tx, actor.accountId, found.order);
      if ('ok' in order) return order;
      const { amount, currency } = order;
      const at = await this.handOver.handedOverAt(tx, order, request.reference);
      // A retry must say the same, so this also counts an order that was on hold until its goods left.
      const wasInReview = typeof at === 'string' && (household === 'held' || household === 'flagged');
      const more = {
        ...warningOf(await concernsOf(tx, order, wasInReview)),
        ...(order.rid === rid ? {} : { replaces: rid }),
        ...(typeof at === 'string' ? { handedOverAt: at } : {}),
      };
      return accept({ orderId: order.rid, state: 'FULFILLED', amount: { amount, currency }, ...more });
    });
  }

  /** Records that the goods leave, and the payment of an order that is paid when it is collected. */
  private async begin(
    tx: Transaction,
    actor: Actor,
    rid: string,
    { missing = [], reference, despiteHold }: HandOverRequest,
    household: Household,
  ): Promise<{ order: OrderRow; payment?: ProviderPayment } | Refusal> {
    const found = await this.find(tx, actor, rid);
    if ('ok' in found) return found;
    // An earlier request has replaced the order, but its response may be lost.
    const replacement = found.order.state === 'CLOSED' ? await this.handOver.replacementOf(tx, found.order) : null;
    const order = replacement ?? found.order;
    const at = await this.handOver.handedOverAt(tx, order, reference);
    if (at !== null && typeof at !== 'string') return at;
    const isNew = at === null;
    if (!isNew && isRefunded(order)) return { order };
    if (isLive(order) && missing.length > 0 && !replacement) return refuseField('/missing', 'missing-units-paid');
    // The order may begin to close after an earlier request has taken the money. That money still pays it.
    const isPayable = order.state === 'PENDING' || (!isNew && order.state === 'CLOSING');
    const isToPay = found.sale.collectByMs !== null && isPayable;
    if (!isLive(order) && !isToPay) return notPaid(order);
    // The withdrawal closes unpaid orders a moment later.
    if (isToPay && isNew && found.sale.state === 'WITHDRAWN')
      return refuse('INVALID_TRANSITION', 'order-sale-withdrawn', { state: 'RELEASED' });
    const held = isNew && !despiteHold ? await refusalToLeave(tx, order, household) : null;
    if (held) return held;
    const isShort = isToPay && isNew && missing.length > 0;
    const whole = isShort ? await this.handOver.shorten(tx, order, missing) : order;
    if ('ok' in whole) return whole;
    const refusal = isNew ? await this.handOver.takeOut(tx, actor.accountId, whole, reference) : null;
    if (refusal) return refusal;
    if (isLive(whole)) {
      await this.handOver.fulfil(tx, actor.accountId, whole);
      return { order: whole };
    }
    const recorded = await this.money.record(tx, actor, whole, { state: 'captured', reference });
    if ('ok' in recorded) throw new Refused(recorded);
    if (isShort) await this.handOver.link(tx, order, whole, recorded.paymentId);
    return { order: whole, payment: recorded.payment! };
  }

  private async householdOf(rid: string): Promise<Household> {
    if (!(await readCopiedSale(this.database, saleOfReservation(rid) ?? ''))?.onePerHousehold) return null;
    const known = await unlessDown(this.client.request('get-recipient', { rid }, { timeoutMs: 1_000 }));
    if (!known) return 'unknown';
    if (known.isHeld) return 'held';
    return known.isFlagged ? 'flagged' : null;
  }

  private async find(tx: Transaction, actor: Actor, rid: string): Promise<FoundOrder | Refusal> {
    const found = await this.staffOrders.lock(tx, actor, rid);
    if ('ok' in found || found.sale.merchantId === merchantOf(actor)) return found;
    return noSuchOrder();
  }
}

async function concernsOf(tx: Transaction, order: OrderRow, isInReview: boolean): Promise<Concerns> {
  const [held] = await readHeldOrders(tx, { rids: [order.rid] });
  const { declared } = await readOrderLinesOf(tx, order);
  return { hold: held?.hold ?? (isInReview ? 'household' : null), hasWithdrawn: openOf(order, declared).length > 0 };
}

/** Why the goods of a locked order must stay in the shop, or null. */
async function refusalToLeave(tx: Transaction, order: OrderRow, household: Household): Promise<Refusal | null> {
  const { hold, hasWithdrawn } = await concernsOf(tx, order, household === 'held');
  const state = publicState(order.state, order.payBy);
  if (hold) return refuse('INVALID_TRANSITION', 'order-on-hold', { state });
  if (hasWithdrawn) return refuse('INVALID_TRANSITION', 'order-buyer-withdrew', { state });
  return household === 'unknown' ? refuse('UNAVAILABLE', 'order-hold-unknown') : null;
}

function warningOf({ hold, hasWithdrawn }: Concerns): { hold?: View.OrderHold; warning?: string } {
  const sentences = [
    hold && `This order is on hold (${hold}).`,
    hasWithdrawn && 'The buyer has withdrawn from this purchase, and waits for a refund.',
  ].filter(Boolean);
  return { ...(hold && { hold }), ...(sentences.length > 0 && { warning: sentences.join(' ') }) };
}

const isRefunded = (order: OrderRow): boolean => order.paidAt !== null && !isLive(order);
