import { hasAccount, isVoucher, sum, withoutPin } from '../records.js';
import type { Code, Item, Order } from '../records.js';
import { hasEnded, isStanding, redeemedOf, toShip } from '../fate.js';
import { handOver, outcomeOf, receiveCodes, type Scene } from '../purchase.js';
import { awaited, demand } from '../waiting.js';
import { hasOpenWithdrawal, withdrawnOf } from '../buyer-withdrawals.js';
import { act, orders, pick } from './act.js';

const hasGoods = ({ items }: Order): boolean => !items.every(isVoucher);
const paidGoods = orders((order) => order.state === 'paid' && hasGoods(order));
const waitsAtCounter = orders(({ state }, { features }) => state === 'unpaid' && features.payment === 'at-pickup');

export const deliveryActs = [
  act({
    does: 'the merchant packs %',
    weight: 1,
    sends: ['moveParcels'],
    on: (world) => paidGoods(world).filter(({ parcel }) => parcel === 'none'),
    async play(scene, order) {
      const { result, message } = await moveParcel(scene, order, 'packed');
      if (result !== 'refused' && order.parcel === 'none') order.parcel = 'packed';
      return message ?? 'done';
    },
  }),
  act({
    does: 'the merchant ships %',
    weight: 12,
    sends: ['moveParcels'],
    on: orders((order) => hasGoodsToShip(order)),
    play: (scene, order, die) => ship(scene, order, pick(['shipped', 'shipped', 'delivered'] as const, die)),
  }),
  act({
    does: 'the merchant ships %, of which nothing is owed',
    weight: 2,
    sends: ['moveParcels'],
    on: (world) => paidGoods(world).filter((order) => !hasGoodsToShip(order)),
    play: (scene, order, die) => ship(scene, order, pick(['shipped', 'delivered'] as const, die)),
  }),
  act({
    does: 'the merchant ships %, from which the buyer has withdrawn',
    weight: 3,
    sends: ['moveParcels'],
    on: orders((order) => order.items.some((item) => toShip(order, item) > 0 && withdrawnOf(order, item) > 0)),
    async play(scene, order) {
      const { result, message } = await moveParcel(scene, order, 'shipped', false);
      demand(result === 'refused', 'withdrawn goods are held back', `${order.name}: ${result}`);
      return message;
    },
    isAlone: true,
  }),
  act({
    does: 'the merchant takes the parcel of % back from the ramp',
    weight: 3,
    sends: ['moveParcels'],
    // The withdrawal of a sale would refund its goods at some later moment.
    on: orders((order) => order.parcel !== 'none' && !(order.session.isWithdrawn && hasOpenWithdrawal(order))),
    async play(scene, order) {
      // Each request takes one step back, and a repeated one takes another.
      for (;;) {
        const { result, message } = await moveParcel(scene, order, 'undo');
        if (result !== 'refused') continue;
        if (message.includes('nothing to undo')) order.parcel = 'none';
        return order.parcel === 'none' ? 'done' : message;
      }
    },
    isAlone: true,
  }),
  act({
    does: 'the merchant hands % over',
    weight: 3,
    sends: ['handOverOrder'],
    on: paidGoods,
    play: (scene, order) => handOver(scene, order, null),
  }),
  act({
    does: 'the buyer collects and pays %',
    weight: 14,
    sends: ['handOverOrder'],
    on: waitsAtCounter,
    play: (scene, order) => handOver(scene, order, null),
  }),
  act({
    does: 'the buyer collects %, but a unit is missing',
    weight: 5,
    sends: ['handOverOrder'],
    on: (world) => waitsAtCounter(world).filter(({ items }) => sum(items.map(({ quantity }) => quantity)) > 1),
    play: (scene, order, die) => handOver(scene, order, pick(order.items, die)),
    isAlone: true,
  }),
  act({
    does: 'a second person wants to collect %',
    weight: 2,
    sends: ['handOverOrder'],
    on: orders(({ isHandedOver }) => isHandedOver),
    play: collectAgain,
  }),
  act({
    does: 'the buyer shows a code of % at the till',
    weight: 7,
    sends: ['redeemAtTill', 'redeemCodes', 'lookUpCode'],
    on: orders((order) => codesOf(order).length > 0),
    play: (scene, order, die) => redeem(scene, order, ...pick(codesOf(order), Math.floor(die / 3)), die),
  }),
  act({
    does: 'an operator replaces a code of %',
    weight: 1,
    sends: ['reissueCodes'],
    on: orders(
      (order, { features }) =>
        features.codes === 'spare' && hasAccount(order) && isStanding(order) && codesOf(order).length > 0,
    ),
    async play(scene, order, die) {
      const [item, code] = pick(codesOf(order), die);
      const body = { codes: [code.text], reason: 'It was lost' };
      const response = await scene.caller.send(scene.cast.operator, 'reissueCodes', { at: [order.id], body });
      if (!response.isAccepted) return outcomeOf(response);
      demand(code.state === 'issued', 'only an unused code is replaced', `${code.text} is ${code.state}`);
      code.state = 'replaced';
      const ofItem = response.body.codes.filter((text: string) => item.product.codes.includes(withoutPin(text)));
      receiveCodes(scene, item, ofItem);
      return 'done';
    },
  }),
];

/** The codes that the buyer can show. Those that the merchant may have sold again belong to another order. */
export function codesOf(order: Order): [Item, Code][] {
  return order.items
    .filter(({ product, refunded }) => !product.resellsCodes || (!hasEnded(order) && refunded === 0))
    .flatMap((item) => item.codes.map((code): [Item, Code] => [item, code]));
}

/** @param despiteHold whether the merchant says that the parcel has already left */
export async function ship(
  scene: Scene,
  order: Order,
  step: 'shipped' | 'delivered',
  despiteHold?: boolean,
): Promise<string> {
  // The order service learns of an undo a moment later. Until then, a parcel with refunded goods can leave again.
  const hasNothing =
    !order.wasShipped && order.items.every((item) => isVoucher(item) || item.refunded === item.quantity);
  const mustNot = order.parcel !== 'shipped' && (order.end !== null || order.isHandedOver || hasNothing);
  order.departures++;
  const { result, message } = await moveParcel(scene, order, step, despiteHold);
  order.departures--;
  if (result === 'refused') return `refused (${message})`;
  demand(!mustNot, 'nothing leaves after a whole refund or a hand-over', order.name);
  Object.assign(order, { parcel: 'shipped', wasShipped: true });
  return step;
}

export async function collectAgain({ caller, cast }: Scene, order: Order): Promise<string> {
  const response = await caller.send(cast.merchant, 'handOverOrder', { at: [order.id], body: { reference: 'till-2' } });
  demand(!response.isAccepted, 'a second till learns that the goods are gone', order.name);
  return outcomeOf(response);
}

export const hasGoodsToShip = (order: Order): boolean => order.items.some((item) => toShip(order, item) > 0);

/** @param die decides on the route, whether the till types the PIN, and whether it ignores a withdrawal */
export async function redeem(
  { caller, cast }: Scene,
  order: Order,
  item: Item,
  code: Code,
  die: number,
): Promise<string> {
  const despiteWithdrawal = die % 4 === 3;
  const spent = redeemedOf(item) + item.refunded + (despiteWithdrawal ? 0 : withdrawnOf(order, item));
  const mayWork = order.end === null && code.state === 'issued' && spent < item.quantity;
  const body = {
    codes: [die % 3 === 0 ? withoutPin(code.text) : code.text],
    ...(despiteWithdrawal && { despiteWithdrawal }),
  };
  const response = await (die % 3 === 2
    ? caller.send(cast.merchant, 'redeemCodes', { at: [order.id], body })
    : caller.send(cast.merchant, 'redeemAtTill', { body }));
  const rule = 'the till accepts a code once, and only if its buyer still has it and wants it';
  demand(response.acceptances <= Number(mayWork), rule, `${code.text} of ${order.name}`);
  if (response.isAccepted) code.state = 'redeemed';
  else if (mayWork && response.isRepeated) {
    // The till's own request may have succeeded, with a lost response. The refusal does not say so if the order has ended since.
    const seen = await caller.must(cast.merchant, 'lookUpCode', { body: { code: code.text } });
    if (seen.state === 'redeemed') code.state = 'redeemed';
  }
  return `${item.product.name}, ${outcomeOf(response)}`;
}

/** Waits until the merchant's list has the order, and returns the order's row of the response. */
async function moveParcel(
  { caller, cast, features }: Scene,
  order: Order,
  step: string,
  despiteHold = features.household,
): Promise<{ result: string; message: string }> {
  await caller.until(async () => {
    const { items } = await caller.read(cast.merchant, 'listSoldOrders', {
      query: { search: order.id, unpaid: 'false' },
    });
    awaited(items.length > 0, "a paid order comes into the merchant's list", order.name);
  });
  const parcels = [{ orderId: order.id, ...(step === 'shipped' && { trackingNumber: `T-${order.id.slice(-8)}` }) }];
  const { rows } = await caller.must(cast.merchant, 'moveParcels', {
    query: { step, rows: 'true', ...(despiteHold && { despiteHold: 'true' }) },
    body: { parcels },
  });
  return rows[0];
}
