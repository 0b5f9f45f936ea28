import { parse } from 'csv-parse/sync';
import { hasGoodsToShip } from './acts/delivery-acts.js';
import { returnedOf } from './acts/money-acts.js';

import { hasAccount, isVoucher, priceOf, sum, takesOwnMoney } from './records.js';
import type { Item, Order, Session } from './records.js';
import { hasEnded, haveGoodsLeft, isStanding, keptOf, paidFor, payerOf, redeemedOf, toShip, usable } from './fate.js';
import { offeredItems, offerRule } from './offers.js';
import { asBuyer, type Scene } from './purchase.js';
import { awaited, same } from './waiting.js';

// Each function compares the records with one thing that the platform shows.

const paidOrders = ({ records }: Scene, session?: Session): Order[] =>
  records.orders.filter((order) => order.state === 'paid' && (session === undefined || order.session === session));

/** What each buyer has paid and not got back, by the records of the providers, the shop, the partner and staff. */
export async function compareMoney({ records, dashboards }: Scene): Promise<void> {
  const online = (await Promise.all(records.sessions.map(({ id }) => dashboards.statement(id)))).flat();
  for (const order of records.orders) {
    const atProviders = online
      .filter(({ orderId }) => orderId === order.id)
      .map(({ amount, returned }) => amount.amount - returned);
    const elsewhere = order.payments.map((one) => (takesOwnMoney(one) ? one.taken : 0) - returnedOf(one));
    same(
      'a buyer pays for what they get, and gets the rest back',
      order.name,
      sum([...atProviders, ...elsewhere]),
      keptOf(order),
    );
  }
}

export async function compareOrders({ caller, cast, records }: Scene): Promise<void> {
  for (const order of records.orders) {
    const shown = await caller.read(cast.merchant, 'getStaffOrder', { at: [order.id] });
    const waiting = shown.refunds.filter(({ madeAt }: any) => madeAt === null).length;
    const state = { stands: shown.state !== 'RELEASED', refunding: shown.refunding, waiting };
    same('an order has the right state', order.name, state, {
      stands: isStanding(order),
      refunding: false,
      waiting: 0,
    });
    if (order.isErased) {
      const names = [order.buyer, order.recipient, order.reference].filter(
        (one) => one && JSON.stringify(shown).includes(one),
      );
      same('no order names an erased buyer', order.name, names, []);
    }
    if (order.placement && !order.isErased) {
      const { id } = await caller.read(cast.shopServer, 'getShopOrder', { at: [order.placement.number] });
      same("an order keeps its shop's number", order.name, id, order.id);
    }
    if (isStanding(order) && !order.isErased && order.recipient)
      same('an order keeps its recipient', order.name, shown.recipient?.name, order.recipient);
    if (isStanding(order) && !order.isErased && order.reference)
      same('an order keeps its reference', order.name, shown.reference, order.reference);

    if (order.state === 'paid')
      same('an order has the right money', order.name, amountsIn(shown.money), moneyOf([order]));
    for (const item of order.items)
      compareLine(
        order,
        item,
        shown.lines?.find(({ itemId }: any) => itemId === item.itemId),
      );
  }
}

function compareLine(order: Order, item: Item, line: any): void {
  const rule = 'an order has the right lines';
  const subject = `${item.product.name} of ${order.name}`;
  const { quantity, refunded, freed } = item;

  same(rule, `ordered ${subject}`, line?.ordered, quantity);
  if (isVoucher(item)) return same(rule, `redeemed ${subject}`, line.redeemed, redeemedOf(item));
  same(rule, `owed ${subject}`, line.owed, toShip(order, item));
  // A unit that is written off has left only if the parcel came first.
  const [min, max] = haveGoodsLeft(order) ? [quantity - refunded, quantity - freed] : [0, 0];
  awaited(line.out >= min && line.out <= max, rule, `${line.out} ${subject} are out, by the books ${min} to ${max}`);
}

export async function compareCodes({ caller, records }: Scene): Promise<void> {
  for (const order of records.orders.filter((one) => hasAccount(one) && isStanding(one) && one.items.some(isVoucher))) {
    const { items } = await caller.read(asBuyer(order.buyer), 'getOrder', { at: [order.id] });
    same(
      'a buyer sees only codes that are used or still valid',
      order.name,
      items.map(({ codes = [] }: any) => codes.length),
      order.items.map((item) => redeemedOf(item) + usable(order, item)),
    );
  }
}

export async function compareLists(scene: Scene): Promise<void> {
  const { caller, cast, records } = scene;
  const namesIn = async (query: Record<string, string>): Promise<string[]> => {
    const { items } = await caller.read(cast.merchant, 'listSoldOrders', { query: { ...query, limit: '100' } });
    return items.map((one: any) => records.orders.find(({ id }) => id === one.id)?.name ?? one.id).toSorted();
  };
  const names = (fits: (order: Order) => boolean): string[] =>
    paidOrders(scene)
      .filter(fits)
      .map(({ name }) => name)
      .toSorted();
  const standing = [...(await namesIn({ state: 'PAID' })), ...(await namesIn({ state: 'FULFILLED' }))].toSorted();
  same('the list has the paid orders', 'paid or fulfilled', standing, names(isStanding));
  const open = [
    ...(await namesIn({ state: 'PAID', delivery: 'open' })),
    ...(await namesIn({ state: 'PAID', delivery: 'packed' })),
  ].toSorted();
  same('the list to ship has the orders with goods that are owed', 'to ship', open, names(hasGoodsToShip));
  for (const session of records.sessions) {
    const { items } = await caller.read(cast.merchant, 'countSoldItems', { at: [session.id] });
    for (const [product, itemId] of session.itemIds) {
      const owed = paidOrders(scene, session).flatMap((order) =>
        order.items.filter((item) => item.itemId === itemId).map((item) => toShip(order, item)),
      );
      const shown = items.find((item: any) => item.itemId === itemId)?.open ?? 0;
      same('the counts have the goods that are owed', `${product.name} in ${session.name}`, shown, sum(owed));
    }
  }
}

/** The report counts an order with its price, also if the shop gave a coupon. */
export async function compareReport(scene: Scene): Promise<void> {
  for (const session of scene.records.sessions) {
    const { funnel, amount, refunded, money, shipping } = await scene.caller.read(
      scene.cast.merchant,
      'getSaleReport',
      {
        at: [session.id],
      },
    );
    const standing = paidOrders(scene, session).filter(isStanding);
    const recorded = {
      paid: standing.length,
      amount: sum(standing.map(priceOf)),
      refunded: sum(standing.map(refundedOf)),
      shipping: sum(standing.map(({ fee }) => fee)),
    };
    same(
      'the report has the right sums',
      session.name,
      { paid: funnel.paid, amount: amount.amount, refunded: refunded.amount, shipping: shipping?.amount ?? 0 },
      recorded,
    );
    same('the report has the right sums', session.name, amountsIn(money), moneyOf(paidOrders(scene, session)));
  }
}

const refundedOf = (order: Order): number => paidFor(order) - keptOf(order);

/** The accountant's figures, when no refund waits any more. */
function moneyOf(orders: readonly Order[]): Record<string, number> {
  const taken = sum(orders.map((order) => payerOf(order)?.taken ?? 0));
  return { taken, returned: taken - sum(orders.map(keptOf)), waiting: 0 };
}

const amountsIn = (money: any): Record<string, number> => ({
  taken: money?.taken.amount,
  returned: money?.returned.amount,
  waiting: money?.waiting.amount,
});

/** In a long run, later sessions of earlier walks open. Then files are written much more slowly. */
const slowFiles = 3;

export async function compareFile(scene: Scene): Promise<void> {
  const { caller, cast } = scene;
  const at = [(await caller.must(cast.merchant, 'startOrderExport', { body: { format: 'csv' } })).id];
  await caller.until(async () => {
    const { state } = await caller.read(cast.merchant, 'getOrderExport', { at });
    awaited(state === 'DONE', 'a file with orders is written', state);
  }, slowFiles);
  const text = await caller.read(cast.merchant, 'downloadOrderExport', { at });
  const rows = parse<Record<string, string>>(text, { columns: true, bom: true });
  for (const order of paidOrders(scene)) {
    const own = rows.filter((row) => row['order']!.replace(/^'/, '') === order.id);
    const total = (column: string): number => Math.round(sum(own.map((row) => Number(row[column]))) * 100);
    const shown = { rows: own.length, amount: total('amount'), refunded: total('refunded'), fee: total('shipping') };
    same('the file has the right amounts', order.name, shown, {
      rows: order.items.length,
      amount: priceOf(order),
      refunded: refundedOf(order),
      fee: order.fee,
    });
    const money = { taken: total('taken'), returned: total('returned'), waiting: total('waiting') };
    same('the file has the right amounts', order.name, money, moneyOf([order]));
    if (!order.offer) continue;
    const { termsUrl = '' } = order.offer;
    const named = own.map((row) => ({
      title: row['item'],
      price: Math.round(Number(row['price']) * 100),
      termsUrl: row['terms'],
    }));
    const offered = offeredItems(order, order.offer).map((item) => ({ ...item, termsUrl }));
    same(offerRule, `the rows of ${order.name} in the file`, named, offered);
  }
}

export async function compareEvents(scene: Scene): Promise<void> {
  const events: any[] = [];
  for (let isMore = true; isMore;) {
    const query = { after: String(events.length), limit: '100' };
    const { items } = await scene.caller.read(scene.cast.merchant, 'listEvents', { query });
    events.push(...items);
    isMore = items.length === 100;
  }
  same('events have no gaps', 'the last number', events.at(-1)?.number ?? 0, events.length);
  for (const order of paidOrders(scene)) {
    const types = events.filter(({ data }) => data?.id === order.id).map(({ type }) => type);
    const hasParcel = types.includes('order.shipped') || types.includes('order.delivered');
    const shown = {
      paid: types.filter((type) => type === 'order.paid').length,
      released: types.includes('order.released'),
    };
    same('events tell what became of an order', order.name, shown, { paid: 1, released: hasEnded(order) });
    awaited(
      hasParcel || order.parcel !== 'shipped',
      'events tell of a parcel',
      `${order.name} has ${types.join(', ')}`,
    );
  }
}
