import { isDeepStrictEqual } from 'node:util';
import { orderNumber } from '@floodgate/contracts';
import { readMail } from '../../../tools/local-platform/src/mailbox/read-mail.js';
import { hasAccount, priceOf } from './records.js';
import type { Item, Offer, Order, Session } from './records.js';
import { feeOf } from './fate.js';
import type { Scene } from './purchase.js';
import { connected } from './time-travel.js';
import { awaited, same } from './waiting.js';
import type { World } from './world.js';

export const offerRule = 'order, mail, receipt and file name what the page showed at the click';

/** What the page of a session shows now. */
export async function readOffer({ caller }: Scene, { id }: Session): Promise<Offer> {
  const { items, shop } = await caller.read(null, 'getSale', { at: [id] });
  return {
    seenAtMs: Date.now(),
    items: new Map(items.map(({ id, title, price }: any) => [id, { title, price: price.amount }])),
    seller: shop?.legalName,
    termsUrl: shop?.termsUrl,
  };
}

/** Waits until the page shows a change, so that it is certain what the next buyer sees. */
export async function awaitNewOffer(scene: Scene, session: Session, before: Offer): Promise<Offer> {
  const after = await scene.caller.until(async () => {
    const shown = await readOffer(scene, session);
    const isNew = !isDeepStrictEqual({ ...shown, seenAtMs: 0 }, { ...before, seenAtMs: 0 });
    awaited(isNew, 'the page shows a change of its sale or shop', session.name);
    return shown;
  });
  session.changes.push({ before, after });
  return after;
}

/** Compares the newest offer with the database of the order service. No request shows it before there is an order. */
async function compareStoredOffer(world: World, { id, name, changes }: Session): Promise<void> {
  const newest = changes.at(-1)?.after;
  if (!newest) return;
  await connected(world, async (sql) => {
    const { rows } = await sql.query(
      `SELECT i.item_id AS id, i.price::int,
         coalesce((SELECT title FROM orders.offer_item WHERE sale_id = $1 AND item_id = i.item_id ORDER BY version DESC LIMIT 1),
           i.title) AS title
       FROM orders.sale_item i WHERE i.sale_id = $1`,
      [id],
    );
    for (const { id: itemId, ...stored } of rows)
      same('a change of an offer reaches the order service', `an item of ${name}`, stored, newest.items.get(itemId));
  });
}

export type OrderedUnits = readonly Pick<Item, 'product' | 'itemId' | 'quantity'>[];

export function totalOf({ features }: World, units: OrderedUnits, offer: Offer): number {
  const items = units.map((one) => ({ ...one, price: offer.items.get(one.itemId)!.price }));
  return priceOf({ items, fee: feeOf(features, items) });
}

/** What the page showed before the click, newest first. Orders do not wait for a change, so it can reach the order service after them. */
const offersBefore = ({ changes }: Session, click: Offer): Offer[] =>
  changes
    .filter(({ after }) => after.seenAtMs <= click.seenAtMs)
    .map(({ before }) => before)
    .toReversed();

/**
 * The offer of the click, with the prices that the order has, if it may have them: earlier ones, or later ones that make the order of a
 * buyer who has waited cheaper. The total that the buyer has accepted limits all of them.
 */
export function agreedOffer(
  world: World,
  { session, items }: Pick<Order, 'session' | 'items'>,
  click: Offer,
  hasWaited: boolean,
): Offer {
  const later = session.changes
    .map(({ after }) => after)
    .filter((offer) => hasWaited && offer.seenAtMs > click.seenAtMs)
    .filter((offer) => click.followsPrices || totalOf(world, items, offer) < totalOf(world, items, click));
  const charged = [click, ...offersBefore(session, click), ...later].find((offer) =>
    items.every(({ itemId, price }) => offer.items.get(itemId)!.price === price),
  );
  if (!charged) return click;
  const priced = [...click.items].map(
    ([id, { title }]) => [id, { title, price: charged.items.get(id)!.price }] as const,
  );
  return { ...click, items: new Map(priced) };
}

/** The title and the price of each item, as the buyer saw them. */
export const offeredItems = ({ items }: Order, offer: Offer) => items.map(({ itemId }) => offer.items.get(itemId)!);

export async function compareOffers(scene: Scene): Promise<void> {
  for (const session of scene.records.sessions) await compareStoredOffer(scene, session);
  for (const order of scene.records.orders) {
    const { offer, name } = order;
    if (!offer) continue;
    const compare = (what: string, shown: any, fields: object, recorded: object): void => {
      const items = shown.items.map(({ title, price }: any) => ({ title, price: price.amount }));
      same(offerRule, `${what} ${name}`, { items, ...fields }, { items: offeredItems(order, offer), ...recorded });
    };
    const at = [order.id];
    const shown = await scene.caller.read(scene.cast.merchant, 'getStaffOrder', { at });
    compare("staff's view of", shown, { termsUrl: shown.terms?.url }, { termsUrl: offer.termsUrl });
    if (order.state !== 'paid' || !hasAccount(order)) continue;
    const buyer = { account: order.buyer, role: 'buyer' };
    const own = await scene.caller.read(buyer, 'getOrder', { at });
    compare("the buyer's view of", own, { termsUrl: own.terms?.url }, { termsUrl: offer.termsUrl });
    const receipt = await scene.caller.read(buyer, 'getReceipt', { at });
    compare('the receipt of', receipt, { seller: receipt.seller?.legalName }, { seller: offer.seller });
    if (order.buyer.includes('@')) compareMails(scene, order, offer);
  }
}

/** A mail need not name everything. But what it names must be from the offer, or from one before it: a sent mail cannot be corrected. */
function compareMails({ mailServer }: Scene, order: Order, offer: Offer): void {
  const text = mailServer.mails
    .filter(({ to }) => to[0]!.toLowerCase() === order.buyer.toLowerCase())
    .map((mail) => readMail(mail.text).text)
    .filter((one) => one.includes(orderNumber(order.id)))
    .join('\n');
  const named = (pattern: RegExp): string[] => [...new Set(text.match(pattern))].toSorted();
  const allowed = [offer, ...offersBefore(order.session, offer)];
  const itemIdOf = (title: string): string =>
    order.items.find(({ itemId }) => allowed.some(({ items }) => items.get(itemId)!.title === title))?.itemId ?? title;
  const itemIds = new Set(named(/(?<=\d × )[^,.:\n]+/g).map(itemIdOf));
  same(
    offerRule,
    `the items in the mails of ${order.name}`,
    [...itemIds].toSorted(),
    order.items.map(({ itemId }) => itemId).toSorted(),
  );
  const others = named(/https:\/\/walk\.example\/terms\/\d+|Walk \d+ Ltd/g).filter(
    (one) => !allowed.some(({ termsUrl, seller }) => one === termsUrl || one === seller),
  );
  same(offerRule, `other terms or sellers in the mails of ${order.name}`, others, []);
}
