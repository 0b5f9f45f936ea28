import { isVoucher, unitsIn } from './records.js';
import type { Order, Units } from './records.js';
import { haveGoodsLeft, isWithShop, keptOf, payerOf } from './fate.js';
import { outcomeOf, type Scene } from './purchase.js';
import { writeOffRule } from './units.js';
import { awaited, demand } from './waiting.js';
import { creditAmount, creditUnits } from './buyer-withdrawals.js';

// The steps of a refund by staff, which several acts share.

/** @param what the body of the request, with at most one unit in `items` */
export async function refund(
  { caller, cast, reached }: Scene,
  order: Order,
  what: Record<string, any>,
): Promise<string> {
  const units = unitsIn(order, what['items']);
  const isMissing = what['units'] === 'missing';
  const recordUnits = unitsRefund(order, isMissing);
  const response = await caller.send(cast.merchant, 'refundOrder', {
    at: [order.id],
    body: { reason: 'Walk', ...what },
  });
  const named = [...[...units.keys()].map(({ product }) => product.name), what['shipping'] && 'the fee'];
  const requested = [
    named.filter(Boolean).join(' and '),
    what['amount']?.amount,
    what['units'] && `units: ${what['units']}`,
  ]
    .filter(Boolean)
    .join(', ');
  if (!response.isAccepted) return `${requested}, ${outcomeOf(response)}`;
  const { amount, left, writtenOff } = response.body;
  const ends = response.body.units !== undefined;
  if (left.amount === 0 && !ends) order.goesOnWithoutMoney = true;
  order.refundedByStaff += amount.amount;
  if (amount.amount > 0) reached.push(['staff refund', payerOf(order)?.takenBy ?? '']);
  const isRestockFinal = what['units'] === 'sell' && amount.amount === 0;
  recordUnits(units, unitsIn(order, writtenOff), isRestockFinal);
  if (isRestockFinal && units.size === 0 && order.isFreeWin && order.shopDelivery) order.shopDelivery = 'back';
  if (what['shipping']) {
    demand(!order.isFeeRefunded, 'a shipping fee is refunded once', order.name);
    order.isFeeRefunded = true;
  }
  // If the walk has not asked to write units off, the platform must find out by itself which have left.
  if (ends) order.end = isMissing && units.size === 0 ? 'missing' : (order.end ?? 'sell');
  if (what['amount']) creditAmount(order, amount.amount);
  else creditUnits(order, units);
  const taken = payerOf(order)?.taken ?? 0;
  const detail = `${order.refundedByStaff} of ${taken}`;
  demand(order.refundedByStaff <= taken, 'no refund is larger than what was taken', detail);
  return `${requested}, ${amount.amount} go back${ends ? ', and the order ends' : ''}`;
}

/**
 * Call it before the request, and its result after the response. The response decides on the fate of goods only if they were
 * leaving at the same moment. Vouchers are compared at the end.
 * @param isMissing staff ask to write the units off
 */
export function unitsRefund(
  order: Order,
  isMissing: boolean,
): (refunded: Units, writtenOff: Units, isRestockFinal?: boolean) => void {
  const hadLeft = haveGoodsLeft(order) || order.isAbandoned;
  // Only the shop's report of the refund could return these, and the walk's shop doesn't say that they are back. Free goods
  // have no such report, so staff restock them.
  const withShop = order.items.filter((item) => isWithShop(order, item));
  return (refunded, writtenOff, isRestockFinal = false) => {
    // The order service learns a moment later that a parcel was taken back.
    const mayHaveLeft = hadLeft || order.departures > 0 || order.wasShipped || order.isHandedOver;
    for (const [item, quantity] of refunded) {
      const freed = withShop.includes(item) && !isRestockFinal ? 0 : quantity - (writtenOff.get(item) ?? 0);
      const subject = `${item.product.name} of ${order.name}`;
      item.refunded += quantity;
      item.freed += freed;
      if (isMissing) item.writeOffsRequested += quantity;
      // The withdrawal of a sale may have freed the unit before.
      if (isMissing && !order.session.isWithdrawn) demand(freed === 0, 'a missing unit is not sold again', subject);
      if (isMissing || isVoucher(item) || (isRestockFinal && withShop.includes(item))) continue;
      demand(!hadLeft || freed === 0, 'a unit that has left is not sold again', subject);
      demand(mayHaveLeft || freed === quantity, writeOffRule, subject);
    }
  };
}

/** Waits until the platform knows of all refunds of an order. */
export function awaitKeptMoney({ caller, cast }: Scene, order: Order): Promise<void> {
  return caller.until(async () => {
    const { kept } = (await caller.read(cast.merchant, 'getStaffOrder', { at: [order.id] })).money;
    const detail = `${order.name} keeps ${kept.amount}, by the books ${keptOf(order)}`;
    awaited(kept.amount === keptOf(order), 'an order has the right money', detail);
  });
}
