import { creditUnits, hasOpenWithdrawal } from '../buyer-withdrawals.js';
import { isWithShop, keptOf, owedOf, paidFor, payerOf } from '../fate.js';
import type { Scene } from '../purchase.js';
import { isVoucher, priceOf, type Item, type Order } from '../records.js';
import { awaitKeptMoney } from '../refunds.js';
import { demand } from '../waiting.js';
import { yuan } from '../world.js';
import { act, orders, pick } from './act.js';

const isPaidAtShop = (order: Order): boolean => keptOf(order) > 0 && payerOf(order)?.takenBy === 'shop';
/** The withdrawal of a sale refunds in the background, so the records can't know what is left at the moment of a report. */
const takesParts = (order: Order): boolean => isPaidAtShop(order) && !order.session.isWithdrawn;
const shareOf = (order: Order, { price }: Item): number => (price * paidFor(order)) / priceOf(order);
/** The goods of which a unit can be refunded without ending the order, if their fate is certain. */
const returnable = (order: Order): Item[] =>
  order.items.filter(
    (item) =>
      !isVoucher(item) &&
      item.refunded < item.quantity &&
      shareOf(order, item) < keptOf(order) &&
      (!order.wasShipped || order.parcel === 'shipped'),
  );

/** The shop refunds in its own checkout, without being told to. Each act is alone, because a report could answer a refund by staff. */
export const shopRefundActs = [
  act({
    does: 'the shop returns all money of % without being told',
    weight: 2,
    sends: ['reportMoney', 'refundShopOrder'],
    on: orders(isPaidAtShop),
    async play(scene, order, die) {
      payerOf(order)!.isReturned = true;
      const units = order.session.isWithdrawn ? 'sell' : pick(['sell', undefined, 'missing'] as const, die);
      await reportTwice(scene, order, { units });
      if (units === 'sell' && order.shopDelivery) order.shopDelivery = 'back';
      order.end ??= units ?? 'missing';
      return units === 'sell' ? 'its units come back' : 'its units are lost';
    },
    isAlone: true,
  }),
  act({
    does: 'the shop returns an amount of % without being told',
    weight: 3,
    sends: ['reportMoney', 'refundShopOrder'],
    on: orders((order) => takesParts(order) && keptOf(order) > 100 && !hasOpenWithdrawal(order)),
    async play(scene, order) {
      await reportPart(scene, order, 100, { paid: yuan(100) });
      return '100 go back';
    },
    isAlone: true,
  }),
  act({
    does: 'the shop refunds one unit of % without being told',
    weight: 3,
    sends: ['reportMoney', 'refundShopOrder'],
    on: orders((order) => takesParts(order) && returnable(order).length > 0),
    async play(scene, order, die) {
      const item = pick(returnable(order), Math.floor(die / 2));
      const isBack = die % 2 === 0;
      if (isBack && (owedOf(order, item) > 0 || isWithShop(order, item))) item.freed++;
      item.refunded++;
      const items = [{ skuId: item.product.skuId, quantity: 1 }];
      await reportPart(scene, order, shareOf(order, item), { items, ...(isBack && { units: 'sell' }) });
      creditUnits(order, new Map([[item, 1]]));
      return `${item.product.name} ${isBack ? 'comes back' : 'is lost'}`;
    },
    isAlone: true,
  }),
];

async function reportPart(scene: Scene, order: Order, amount: number, fields: object): Promise<void> {
  const { returns } = payerOf(order)!;
  const refundId = `return-${returns.size}`;
  returns.set(refundId, amount);
  order.refundedAtProvider += amount;
  const state = await reportTwice(scene, order, { refundId, ...fields });
  demand(state === 'PAID' || state === 'FULFILLED', 'a partial refund does not end its order', order.name);
  await awaitKeptMoney(scene, order);
}

/** Sends the report again, as a shop does that has missed the response. Returns the order's state. */
async function reportTwice({ caller, cast }: Scene, order: Order, fields: object): Promise<string> {
  const { id, placement } = order;
  const body = { state: 'refunded', reference: payerOf(order)!.reference, ...fields };
  const report = () =>
    placement
      ? caller.must(cast.shopServer, 'refundShopOrder', { at: [placement.number], body: fields })
      : caller.must(cast.merchant, 'reportMoney', { at: [id], body });
  await report();
  return (await report()).state;
}
