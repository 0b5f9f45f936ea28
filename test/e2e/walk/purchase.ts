import { randomUUID } from 'node:crypto';
import { providerNames, type ProviderName } from '../../support/payments/dashboards.js';
import { addPayment, isVoucher, priceOf, withoutPin } from './records.js';
import type { Item, Offer, Order, Product, Session } from './records.js';
import type { Actor, CallResponse, Caller } from './caller.js';
import { feeOf, hasEnded } from './fate.js';
import { agreedOffer } from './offers.js';
import { awaitEnd, hasTaken, openPage, press, type Button } from './pages.js';
import { askWithTotal, totalRule } from './totals.js';
import { awaited, demand } from './waiting.js';
import type { World } from './world.js';

// The steps of a purchase, which several acts and the end of a walk share.

/** A world, and the caller that sends the requests of one act. */
export interface Scene extends World {
  readonly caller: Caller;
}

export const pulledRule = 'a pulled product gets no new order';

export const asBuyer = (account: string): Actor => ({ account, role: 'buyer' });
export const newBuyer = ({ name, features }: World): string =>
  `${name}-${randomUUID()}${features.mails ? '@walk.example' : ''}`;
/** One of the ways to write a buyer's mail address. An account that is no mail address has only one. */
export function spellingOf(account: string, die: number): string {
  if (!account.includes('@')) return account;
  const spellings = [account, account.toUpperCase(), account.replace('@', `+${die}@`)];
  return spellings[die % spellings.length]!;
}
export const outcomeOf = ({ status, body, isAccepted }: CallResponse): string =>
  isAccepted ? 'done' : `refused with ${status} (${body.detail})`;

export function describeOrder(order: Order): string {
  const items = order.items.map(({ quantity, product }) => `${quantity} ${product.name}`);
  return `${order.name} (${items.join(', ')}, for ${priceOf(order)})`;
}

/** A buyer reserves, by default a new one. Returns the order, or why there is none. */
export async function reserve(
  scene: Scene,
  session: Session,
  wanted: ReadonlyMap<Product, number>,
  account = newBuyer(scene),
): Promise<Order | string> {
  const { caller } = scene;
  const at = [session.id];
  const buyer = asBuyer(account);
  const entry = await caller.send(buyer, 'createEntryToken', { at, body: {} });
  if (!entry.isAccepted) return outcomeOf(entry);
  const items = [...wanted].map(([product, quantity]) => ({ itemId: session.itemIds.get(product), quantity }));
  const { response, offer } = await askWithTotal(scene, session, wanted, async (maxTotal) => {
    const won = await caller.send(buyer, 'createReservation', {
      at,
      body: { entryToken: entry.body.token, items, maxTotal },
    });
    if (!won.isAccepted) return won;
    return caller.until(async () => {
      const reservation = await caller.read(buyer, 'getReservation', { at: [won.body.reservationId] });
      awaited(reservation.state !== 'QUEUED', 'a reservation becomes an order', reservation.id);
      return { ...won, body: reservation, priceChanged: reservation.priceChanged };
    });
  });
  if (!response.isAccepted) return outcomeOf(response);
  const { id, state, reason, payBy } = response.body;
  return state === 'RELEASED' && payBy === null
    ? `released (${reason})`
    : receiveOrder(scene, id, account, offer, false);
}

/**
 * Writes an order into the records, with the items and prices that its buyer was told.
 * @param click what the page showed when the buyer asked for the units
 */
export async function receiveOrder(
  scene: Scene,
  id: string,
  buyer: string,
  click: Offer | null,
  hasWaited = true,
): Promise<Order> {
  const { caller, cast, records } = scene;
  const reported = await caller.read(cast.merchant, 'getStaffOrder', { at: [id] });
  const known = records.orders.find((order) => order.id === id);
  if (known) return known;
  const items = reported.items.map(({ skuId, itemId, quantity, price }: any): Item => ({
    product: records.products.find((product) => product.skuId === skuId)!,
    itemId,
    quantity,
    price: price.amount,
    codes: [],
    refunded: 0,
    freed: 0,
    writeOffsRequested: 0,
    missing: 0,
  }));
  const session = records.sessions.find((one) => one.id === reported.saleId)!;
  // Someone who has waited may have won and been served before the pull.
  const isHarmless = reported.state === 'RELEASED' || (hasWaited && reported.paidAt !== null);
  demand(isHarmless || !items.some(({ product }: Item) => session.pulled.has(product)), pulledRule, id);
  const offer = click && agreedOffer(scene, { session, items }, click, hasWaited);
  const order: Order = {
    name: `order ${records.orders.length + 1}`,
    id,
    buyer,
    items,
    offer,
    state: 'unpaid',
    payments: [],
    session,
    fee: feeOf(scene.features, items),
    isFeeRefunded: false,
    refundedByStaff: 0,
    refundedAtProvider: 0,
    goesOnWithoutMoney: false,
    end: null,
    parcel: 'none',
    wasShipped: false,
    isHandedOver: false,
    shopDelivery: scene.features.payment === 'shop' ? 'delivers' : null,
    departures: 0,
    recipient: null,
    country: null,
    reference: null,
    withdrawals: [],
    isErased: false,
    isAbandoned: false,
  };
  records.orders.push(order);
  const charged = `${order.name} costs ${reported.amount.amount} with a fee of ${reported.shipping?.amount}, by the books ${priceOf(order)} with ${order.fee}`;
  demand(
    reported.amount.amount === priceOf(order) && (reported.shipping?.amount ?? 0) === order.fee,
    'an order costs its items and one fee',
    charged,
  );
  demand(priceOf(order) <= (offer?.maxTotal ?? Infinity), totalRule, `${charged}, but ${offer?.maxTotal} was accepted`);
  if (reported.state !== 'ORDERED' && !buyer.startsWith('partner:')) await learnOutcome(scene, order);
  return order;
}

/** The order of a queue entry or a raffle entry. */
export async function receiveWin(
  scene: Scene,
  id: string,
  { buyer, offer }: { buyer: string; offer: Offer },
): Promise<Order> {
  const order = await receiveOrder(scene, id, buyer, offer);
  return Object.assign(order, { isFreeWin: priceOf(order) === 0 });
}

/** The order that has replaced another one. It must keep the offer, the recipient and the reference. */
export async function receiveSuccessor(scene: Scene, before: Order, id: string): Promise<Order> {
  const { recipient, country, reference } = before;
  const order = await receiveOrder(scene, id, before.buyer, before.offer);
  before.state = 'released';
  return Object.assign(order, { recipient, country, reference });
}

/** Waits as the buyer does, until the order has ended or is paid, and has its codes. */
export async function learnOutcome(scene: Scene, order: Order): Promise<string> {
  const { caller, cast } = scene;
  const at = [order.id];
  return caller.until(async () => {
    const { state, paidAt, refunding, reason, cause } = await caller.read(cast.merchant, 'getStaffOrder', { at });
    awaited(state !== 'ORDERED' && state !== 'QUEUED', 'an order is paid or released', `${order.name} is ${state}`);
    if (paidAt === null) return `${(order.state = 'released')} (${reason})`;
    // A cancellation that comes just after the payment ends an order without an address.
    if (cause === 'cancelled-by-buyer') order.end ??= 'sell';
    else if (order.items.some(isVoucher) && order.state !== 'paid') {
      const { items } = await caller.read(asBuyer(order.buyer), 'getOrder', { at });
      const hasCodes = items.some(({ codes }: any) => codes?.length > 0);
      awaited(hasCodes || refunding || state === 'RELEASED', 'a paid voucher gets a code', order.name);
      for (const [index, item] of order.items.entries()) receiveCodes(scene, item, items[index].codes ?? []);
      if (!hasCodes) {
        demand(
          order.session.isWithdrawn,
          "nobody pays for something that can't be delivered",
          `${order.name} has ended (${reason})`,
        );
        order.end = 'no-code';
      }
    }
    order.state = 'paid';
    return order.end === 'no-code' ? 'paid, but no code is left' : 'paid';
  });
}

/** Writes codes into the records. Each must be one of the merchant's, with its PIN, and no other buyer's. */
export function receiveCodes({ records, features }: World, item: Item, texts: readonly string[]): void {
  for (const text of texts.filter((one) => !item.codes.some((code) => code.text === one))) {
    const isWhole = item.product.codes.includes(withoutPin(text)) && text.includes('PIN') === features.pins;
    demand(isWhole, 'a buyer gets a code as it was uploaded', text);
    for (const order of records.orders)
      for (const { codes, refunded } of order.items)
        for (const code of codes.filter((one) => withoutPin(one.text) === withoutPin(text) && one.state !== 'resold')) {
          const isGivenUp = item.product.resellsCodes && code.state === 'issued' && (hasEnded(order) || refunded > 0);
          demand(isGivenUp, 'no two buyers get the same code', `${order.name} has ${text} too`);
          code.state = 'resold';
        }
    item.codes.push({ text, state: 'issued' });
  }
}

/** Each order has its provider, so that two acts at the same moment cannot both take money online. */
export function providerOf({ records, features }: World, order: Order, shift = 0): ProviderName {
  const place =
    features.provider === 'in turn' ? records.orders.indexOf(order) : providerNames.indexOf(features.provider);
  return providerNames[(place + shift) % providerNames.length]!;
}

/** Each order has a home of its own, unless it `livesWith` another. */
export async function giveRecipient(
  { caller, records }: Scene,
  order: Order,
  country = 'DE',
  livesWith = order,
): Promise<string> {
  const home = 100 + records.orders.indexOf(livesWith);
  const body = {
    name: `Buyer of ${order.name}`,
    phone: `+49 30 1234${home}`,
    lines: [`Weg ${home}`],
    city: 'Neustadt',
    country,
  };
  const response = await caller.send(asBuyer(order.buyer), 'setRecipient', { at: [order.id], body });
  if (response.isAccepted) Object.assign(order, { recipient: body.name, country });
  return outcomeOf(response);
}

/** The buyer gives the address that the sale asks for, and starts a payment. */
export async function startPayment(scene: Scene, order: Order, provider: ProviderName): Promise<CallResponse> {
  if (scene.features.recipient === 'address' && order.recipient === null) await giveRecipient(scene, order);
  return scene.caller.send(asBuyer(order.buyer), 'startPayment', { at: [order.id], body: { provider } });
}

/** The buyer goes to the provider's page, and presses a button. */
export async function payOnline(scene: Scene, order: Order, button: Button): Promise<string> {
  const { features } = scene;
  const provider = providerOf(scene, order);
  const started = await startPayment(scene, order, provider);
  if (!started.isAccepted) return outcomeOf(started);
  const { paymentId, redirectUrl: url } = started.body;
  const isWallet = provider === 'alipay' || provider === 'wechat-pay';
  const page = isWallet ? await openPage(scene, paymentId, provider, 'computer') : { provider, url };
  const pressed = await press(scene, page, button);
  const state = pressed?.state ?? 'over';
  if (hasTaken(pressed)) {
    addPayment(order, { takenBy: provider, reference: pressed.reference, taken: priceOf(order) });
    scene.reached.push(['a buyer pays', provider]);
  }
  // Alipay and WeChat Pay report a declined payment as closed, so the order goes on.
  const isDeclined = state === 'declined' && !isWallet;
  const mayRetry = features.afterDecline === 'retry' || features.mode === 'lottery';
  if (isDeclined && mayRetry) await awaitEnd(scene, paymentId);
  const isDecided = hasTaken(pressed) || (isDeclined && !mayRetry);
  return `${state} at ${provider}${isDecided ? `, ${await learnOutcome(scene, order)}` : ''}`;
}

/** The buyer comes to the counter. In a sale with pickup the till takes the money, too. */
export async function handOver(scene: Scene, order: Order, missing: Item | null): Promise<string> {
  const { caller, cast } = scene;
  const paysNow = order.state === 'unpaid';
  const hadEnded = order.end !== null;
  const body = { reference: 'till-1', ...(missing && { missing: [{ itemId: missing.itemId, quantity: 1 }] }) };
  order.departures++;
  const response = await caller.send(cast.merchant, 'handOverOrder', { at: [order.id], body });
  demand(!(response.isAccepted && hadEnded && !order.isHandedOver), 'nothing leaves after a whole refund', order.name);
  const given = response.body.replaces ? await receiveSuccessor(scene, order, response.body.orderId) : order;
  for (const item of order.items)
    if (given !== order)
      item.missing = item.quantity - (given.items.find((one) => one.itemId === item.itemId)?.quantity ?? 0);
  if (response.isAccepted) given.isHandedOver = true;
  order.departures--;
  if (paysNow) await learnOutcome(scene, given);
  if (paysNow && given.state === 'paid' && priceOf(given) > 0)
    addPayment(given, { takenBy: 'shop', reference: 'till-1', taken: priceOf(given) });
  return given === order ? outcomeOf(response) : `the rest becomes ${given.name}`;
}
