import {
  isShownPicture,
  publicMerchantIdOf,
  publicTerms,
  unitsAtOpening,
  type SaleDocument,
} from '@floodgate/contracts';
import { productCountOf } from '@floodgate/contracts/products';
import { isoTime } from '@floodgate/platform';
import { nextUnits, nextUnitsOf } from '../sale-cache/next-units.js';
import type { LaneSnapshot } from '../sale-cache/lane-snapshot.js';
import { mayReturn } from '../sale-cache/returning-units.js';
import { publicState } from '../sale-cache/sale-window.js';

/** A sale as the public list shows it, with all that a page needs to present it. */
export function listedSale(document: SaleDocument, lanes: readonly LaneSnapshot[], nowMs: number) {
  const summary = summaryOf(document, lanes, nowMs);
  const nextUnitsAt = isOver(summary) ? undefined : nextUnits(document, lanes, nowMs);
  return { ...summary, ...stockSummary(document, lanes, isOver(summary)), nextUnitsAt, ...offerOf(document) };
}

function summaryOf(document: SaleDocument, lanes: readonly LaneSnapshot[], nowMs: number) {
  return {
    id: document.saleId,
    ...activityOf(document),
    ...statusOf(document, lanes, nowMs),
    ...termsOf(document),
  };
}

/**
 * A sale with the remaining units of each item.
 * @param itemIds only these items, or null for all
 */
export function viewOf(
  document: SaleDocument,
  lanes: readonly LaneSnapshot[],
  nowMs: number,
  itemIds: ReadonlySet<string> | null,
) {
  const summary = summaryOf(document, lanes, nowMs);
  const awaitsLeftovers = document.leftoversFrom !== undefined && ['APPROVED', 'ARMED'].includes(summary.state);
  const asOfMs = lanes.length === 0 ? nowMs : Math.min(...lanes.map((lane) => lane.atMs));
  return {
    ...summary,
    ...presentationOf(document),
    items: itemsOf(document, itemIds).map((item) => {
      const { remaining, ...rest } = stockOf(item, lanes, isOver(summary) ? null : { document, nowMs });
      const soldOut = remaining === 0 && (!awaitsLeftovers || !!item.pulled);
      return { ...describedItem(item, document.currency), remaining, soldOut, ...rest };
    }),
    asOf: isoTime(asOfMs),
  };
}

/** The part of a sale that stays the same while it sells, for caches. */
export function descriptionOf(document: SaleDocument) {
  return {
    id: document.saleId,
    ...activityOf(document),
    merchantId: publicMerchantIdOf(document),
    ...presentationOf(document),
    ...termsOf(document),
    items: document.items.map((item) => describedItem(item, document.currency)),
  };
}

/** The part of a sale that changes while it sells. @param itemIds only these items, or null for all */
export function saleStockOf(
  document: SaleDocument,
  lanes: readonly LaneSnapshot[],
  nowMs: number,
  itemIds: ReadonlySet<string> | null,
) {
  const status = statusOf(document, lanes, nowMs);
  return {
    id: document.saleId,
    ...status,
    // Also here, because they can change, and caches keep the description for a minute.
    opensAt: isoTime(document.opensAtMs),
    closesAt: isoTime(document.closesAtMs),
    items: itemsOf(document, itemIds).map((item) => ({
      id: item.itemId,
      ...stockOf(item, lanes, isOver(status) ? null : { document, nowMs }),
    })),
  };
}

type Item = SaleDocument['items'][number];

function statusOf(document: SaleDocument, lanes: readonly LaneSnapshot[], nowMs: number) {
  const state = publicState(document, lanes, nowMs);
  // A state from Redis may be newer than the document, which then does not have the time of the end yet.
  const endedAtMs = Math.min(document.endedAtMs ?? nowMs, document.closesAtMs);
  return { state, endedAt: isOver({ state }) ? isoTime(endedAtMs) : null };
}

/** Whether buyers can still get something, from the lanes' own sums: a sale may have thousands of items. */
function stockSummary(document: SaleDocument, lanes: readonly LaneSnapshot[], over: boolean) {
  const isKnown = lanes.length >= document.lanes && lanes.every(({ items }) => items.size >= document.items.length);
  if (!isKnown) return { soldOut: over, mayReturn: false };
  return {
    soldOut: lanes.every(({ itemsLeft }) => itemsLeft === 0),
    mayReturn: !over && mayReturn(document, lanes),
  };
}

type Offer = ReturnType<typeof newOffer>;
const offers = new WeakMap<SaleDocument, Offer>();

/** Computed once for each version of a sale. */
export function offerOf(document: SaleDocument): Offer {
  const offer = offers.get(document) ?? newOffer(document);
  offers.set(document, offer);
  return offer;
}

function newOffer(document: SaleDocument) {
  const { items, imageUrls, shop, currency } = document;
  const pictures = [...(imageUrls ?? []), ...items.flatMap(({ imageUrl }) => imageUrl ?? [])];
  const productCount = productCountOf(items);
  return {
    merchantId: publicMerchantIdOf(document),
    shop,
    imageUrl: pictures.find(isShownPicture) ?? null,
    itemCount: items.length,
    productCount: productCount < items.length ? productCount : undefined,
    priceFrom: { amount: items.reduce((least, { price }) => Math.min(least, price), Infinity), currency },
    inclTax: items.every(({ taxRate }) => taxRate) || undefined,
  };
}

/** Optional fields: JSON leaves out those that are undefined. */
const presentationOf = (document: SaleDocument) => ({
  ...publicTerms(document, 'page'),
  shop: document.shop,
  acceptsCodes: document.audience?.byCode || undefined,
});

const activityOf = ({ activity }: SaleDocument) =>
  activity && {
    activityId: activity.id,
    activityTitle: activity.title,
    ...(activity.oneSessionPerBuyer ? { oneSessionPerBuyer: true } : {}),
  };

const termsOf = (document: SaleDocument) => ({
  ...publicTerms(document, 'list'),
  paymentWindowSeconds: document.paymentWindowMs / 1_000,
  ...(document.collectByMs === undefined ? {} : { payment: 'at-pickup' as const }),
});

const itemsOf = ({ items }: SaleDocument, itemIds: ReadonlySet<string> | null): Item[] =>
  itemIds ? items.filter(({ itemId }) => itemIds.has(itemId)) : items;

const isOver = ({ state }: { state: string }): boolean => state === 'ENDED' || state === 'WITHDRAWN';

/**
 * Before the sale is in Redis, all units of the opening remain. After it has left Redis, nothing remains.
 * @param running null if the sale is over
 */
export function stockOf(
  item: Item,
  lanes: readonly LaneSnapshot[],
  running: { document: SaleDocument; nowMs: number } | null,
): { remaining: number; unpaid: number; dueAfterClose?: true; nextUnitsAt: string | undefined; pulled?: true } {
  if (item.pulled) return { remaining: 0, unpaid: 0, nextUnitsAt: undefined, pulled: true };
  const nextUnitsAt = running ? nextUnitsOf(item, running.document, lanes, running.nowMs) : undefined;
  if (lanes.length === 0) return { remaining: running ? unitsAtOpening(item) : 0, unpaid: 0, nextUnitsAt };
  let remaining = 0;
  let unpaid = 0;
  for (const lane of lanes) {
    const stock = lane.items.get(item.itemId);
    remaining += stock?.available ?? 0;
    unpaid += stock?.unsettled ?? 0;
  }
  const isLate = running && unpaid > 0 && !mayReturn(running.document, lanes, item.itemId);
  return {
    remaining: Math.max(0, remaining),
    unpaid: Math.max(0, unpaid),
    ...(isLate && { dueAfterClose: true }),
    nextUnitsAt,
  };
}

function describedItem(item: Item, currency: string) {
  const { itemId, skuId, title, imageUrl, kind, price, listPrice, quota, perAccount } = item;
  const { product, options, description, moreImageUrls, deliveryNote, taxRate, productLimit, extra } = item;
  return {
    id: itemId,
    skuId,
    title,
    product,
    options,
    description,
    imageUrl,
    moreImageUrls,
    deliveryNote,
    kind,
    price: { amount: price, currency },
    listPrice: listPrice === null ? null : { amount: listPrice, currency },
    taxRate,
    quota,
    perAccount,
    productLimit,
    extra,
  };
}
