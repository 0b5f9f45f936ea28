import { isShownPicture, type SaleDocument, type Schema } from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import { publicState } from '../sale-cache/sale-window.js';
import { isGone, isOffered, nextChangeMs, percentSold, pricesOf, type Item, type Supply } from './item-supply.js';

/** Where an activity stands at one moment. */
export interface Schedule {
  current: Supply | undefined;
  upcoming: Supply[];
  /** The session that the activity's link opens. */
  linked: SaleDocument | undefined;
  /** Infinity if no session will open or close. */
  changesAtMs: number;
}

const stateOf = ({ document, lanes, nowMs }: Supply) => publicState(document, lanes, nowMs);
const isSoldOut = (session: Supply): boolean => offerOf(session.document).items.every((item) => isGone(item, session));

/** @param sessions those that the caller may see, ordered by opening time */
export function scheduleOf(sessions: readonly Supply[], nowMs: number): Schedule {
  const running = sessions.filter((session) => !['ENDED', 'WITHDRAWN'].includes(stateOf(session)));
  const begun = running.filter(({ document }) => document.opensAtMs <= nowMs);
  const upcoming = running.slice(begun.length);
  const open = begun.filter((session) => stateOf(session) === 'OPEN');
  const current = open.find((session) => !isSoldOut(session)) ?? open[0] ?? begun[0];
  const documents = running.map(({ document }) => document);
  const linked = (current ?? upcoming[0] ?? sessions.at(-1))?.document;
  return { current, upcoming, linked, changesAtMs: nextChangeMs(documents, nowMs) };
}

/** @param counts how many upcoming sessions to show, and how many products of each session */
export function channelView(
  id: string,
  { current, upcoming, linked, changesAtMs }: Schedule,
  counts: { next: number; products: number },
): Schema<'ActivityChannel'> {
  return {
    id,
    title: linked?.activity?.title ?? null,
    linkedSaleId: linked?.saleId ?? null,
    current: current ? sessionView(current, counts.products) : null,
    next: upcoming.slice(0, counts.next).map((session) => sessionView(session, counts.products)),
    changesAt: changesAtMs === Infinity ? null : isoTime(changesAtMs),
  };
}

function sessionView(session: Supply, productsMax: number): Schema<'ChannelSession'> {
  const { saleId, title, opensAtMs, closesAtMs } = session.document;
  const { items, products } = offerOf(session.document);
  return {
    id: saleId,
    title,
    state: stateOf(session),
    opensAt: isoTime(opensAtMs),
    closesAt: isoTime(closesAtMs),
    soldOut: isSoldOut(session),
    percentSold: percentSold(items, session),
    productCount: products.length,
    products: products.slice(0, productsMax).map((variants) => productView(variants, session)),
  };
}

function productView(variants: readonly Item[], session: Supply): Schema<'ChannelProduct'> {
  const inStock = variants.filter((item) => !isGone(item, session));
  const cheapest = (inStock.length > 0 ? inStock : variants).reduce((a, b) => (b.price < a.price ? b : a));
  const pictures = [cheapest, ...variants].flatMap(({ imageUrl }) => imageUrl ?? []);
  return {
    itemId: cheapest.itemId,
    skuId: cheapest.skuId,
    title: cheapest.product ?? cheapest.title,
    imageUrl: pictures.find(isShownPicture) ?? null,
    ...pricesOf(cheapest, session.document),
    soldOut: inStock.length === 0,
    percentSold: percentSold(variants, session),
  };
}

const offers = new WeakMap<SaleDocument, { items: Item[]; products: Item[][] }>();

/** The advertised items, also grouped by product. Computed once for each version of a sale. */
function offerOf(document: SaleDocument) {
  let offer = offers.get(document);
  if (!offer) {
    const items = document.items.filter((item) => !item.extra && isOffered(item, document));
    offer = { items, products: [...Map.groupBy(items, (item) => item.product ?? item).values()] };
    offers.set(document, offer);
  }
  return offer;
}
