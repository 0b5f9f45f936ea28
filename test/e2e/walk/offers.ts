import { isDeepStrictEqual } from 'node:util';
import { orderNumber } from '@floodgate/contracts';
import { readMail } from '../../../tools/local-platform/src/mailbox/read-mail.js';
import { hasAccount, priceOf } from './records.js';
import type { Offer, OfferChange, Order, Session } from './records.js';
import { feeOf } from './fate.js';
import type { Scene } from './purchase.js';
import { connected } from './time-travel.js';
import { awaited, same } from './waiting.js';
import type { World } from './world.js';

export const offerRule = 'order, mail, receipt and file name what the page showed at the click';

/** A higher price applies this long after its approval. */
const priceLeadTimeMs = 10_000;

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
  // A kill can hold the change back in a queue. Orders do not wait for it, and so have the earlier offer (ADR 0056).
  if (scene.hasKills) await scene.caller.until(() => compareStoredOffer(scene, session, after));
  return after;
}

/** Compares with the newest offer in the database of the order service. No request shows it before there is an order. */
function compareStoredOffer(world: World, session: Session, { items, seller, termsUrl }: Offer): Promise<void> {
  return connected(world, async (sql) => {
    const { rows } = await sql.query(
      `SELECT i.item_id AS id, i.price::int,
         coalesce((SELECT title FROM orders.offer_item WHERE sale_id = $1 AND item_id = i.item_id ORDER BY version DESC LIMIT 1),
           i.title) AS title,
         (SELECT seller->>'legalName' FROM orders.offer_seller WHERE merchant_id = $2 ORDER BY from_at DESC LIMIT 1) AS seller,
         (SELECT terms->>'url' FROM orders.shop_terms WHERE merchant_id = $2) AS "termsUrl"
       FROM orders.sale_item i WHERE i.sale_id = $1`,
      [session.id, world.name],
    );
    for (const { id, ...stored } of rows) {
      const shown = { ...items.get(id), seller: seller ?? null, termsUrl: termsUrl ?? null };
      same('a change of an offer reaches the order service', `an item of ${session.name}`, stored, shown);
    }
  });
}

/**
 * The offer of the click, with the prices that the order has, if it may have them. It may cost less in two cases: a higher price
 * was on the page for only some seconds, or the buyer has waited for the units while prices fell.
 */
export function agreedOffer(
  { features }: World,
  { session, items }: Pick<Order, 'session' | 'items'>,
  click: Offer,
  hasWaited: boolean,
): Offer {
  const totalOf = (offer: Offer): number => {
    const priced = items.map((item) => ({ ...item, price: offer.items.get(item.itemId)!.price }));
    return priceOf({ items: priced, fee: feeOf(features, priced) });
  };
  const isCharged = (offer: Offer): boolean =>
    items.every(({ itemId, price }) => offer.items.get(itemId)!.price === price);
  const isRaise = ({ before, after }: OfferChange): boolean =>
    items.some(({ itemId }) => after.items.get(itemId)!.price > before.items.get(itemId)!.price);
  const sinceClickMs = ({ after }: OfferChange): number => after.seenAtMs - click.seenAtMs;
  const recent = session.changes.filter(
    (change) => sinceClickMs(change) <= 0 && sinceClickMs(change) > -priceLeadTimeMs,
  );
  const later = session.changes.filter((change) => hasWaited && sinceClickMs(change) > 0);
  const lower =
    recent
      .filter(isRaise)
      .map(({ before }) => before)
      .find(isCharged) ??
    later.map(({ after }) => after).find((offer) => isCharged(offer) && totalOf(offer) < totalOf(click));
  if (!lower) return click;
  const cheaper = [...click.items].map(
    ([id, { title }]) => [id, { title, price: lower.items.get(id)!.price }] as const,
  );
  return { ...click, items: new Map(cheaper) };
}

/** The title and the price of each item, as the buyer saw them. */
export const offeredItems = ({ items }: Order, offer: Offer) => items.map(({ itemId }) => offer.items.get(itemId)!);

export async function compareOffers(scene: Scene): Promise<void> {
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

/** A mail need not name everything. But what it names must be from the offer. */
function compareMails({ mailServer }: Scene, order: Order, offer: Offer): void {
  const text = mailServer.mails
    .filter(({ to }) => to[0]!.toLowerCase() === order.buyer.toLowerCase())
    .map((mail) => readMail(mail.text).text)
    .filter((one) => one.includes(orderNumber(order.id)))
    .join('\n');
  const named = (pattern: RegExp): string[] => [...new Set(text.match(pattern))].toSorted();
  const titles = offeredItems(order, offer).map(({ title }) => title);
  same(offerRule, `the items in the mails of ${order.name}`, named(/(?<=\d × )[^,.:\n]+/g), titles.toSorted());
  const others = named(/https:\/\/walk\.example\/terms\/\d+|Walk \d+ Ltd/g).filter(
    (one) => one !== offer.termsUrl && one !== offer.seller,
  );
  same(offerRule, `other terms or sellers in the mails of ${order.name}`, others, []);
}
