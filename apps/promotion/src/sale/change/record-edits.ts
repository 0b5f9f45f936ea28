import { isFirstCome, isRaffle, type PriceRise, type SaleEdits, type Schema } from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import { idOfItem, type Sale, type SaleItem } from '../sale.js';
import { isPublic } from '../sale-updates.js';
import { lastWinAtMs } from '../selling/selling.js';
import { changedFields, keptItems } from './changed-fields.js';
import { queueEffects, windowOf } from './queue-effects.js';

/** Whether anyone could be waiting, and the edit could matter to them. */
export const mayAffectQueue = (before: Sale, after: Sale): boolean =>
  isPublic(before) &&
  !isRaffle(before) &&
  !isFirstCome(before) &&
  changedFields(before, after).some(({ field }) => queueEffects[field] !== 'none');

/** Adds what these changes mean for the sale's queue. */
export function withEdits(
  sale: Sale,
  changes: Partial<Sale>,
  nowMs: number,
  priceRise: PriceRise = 'ask',
): Partial<Sale> {
  const after = { ...sale, ...changes };
  if (!mayAffectQueue(sale, after)) return changes;
  const edits = { notices: noticesAfter(sale, after, nowMs), prices: honouredPrices(sale, after, nowMs, priceRise) };
  const isEmpty = edits.notices.length + Object.keys(edits.prices).length === 0;
  return isEmpty && !sale.edits ? changes : { ...changes, edits };
}

function noticesAfter(before: Sale, after: Sale, nowMs: number): SaleEdits['notices'] {
  const current = new Map(after.items.map((item) => [item.skuId, item]));
  const bySku = new Map(
    before.items.map((item) => [item.skuId, { before: item, after: current.get(item.skuId) ?? item }]),
  );
  const changes = changedFields(before, after).filter((change) => !change.added);
  const added = changes.flatMap(({ field, skuId = '' }) => {
    const effect = queueEffects[field];
    const item = bySku.get(skuId);
    const kind = typeof effect === 'function' && effect({ before, after }, item!);
    return kind ? { kind, ...(item && { itemId: idOfItem(after, item.after) }), atMs: nowMs } : [];
  });
  const latest = new Map([...(before.edits?.notices ?? []), ...added].map((one) => [`${one.kind} ${one.itemId}`, one]));
  // A dropped item keeps its last name, by which its entries know it.
  const byId = new Map([...before.items, ...after.items].map((item) => [idOfItem(after, item), item]));
  return [...latest.values()].flatMap((notice) => {
    const details = detailsOf(notice.kind, after, byId.get(notice.itemId ?? ''));
    return details ? { ...notice, ...details } : [];
  });
}

/** The current values, so that an older notice stays true. Null if it no longer applies. */
function detailsOf(kind: string, sale: Sale, item?: SaleItem): Omit<Schema<'QueueChange'>, 'kind'> | null {
  switch (kind) {
    case 'opening':
      return { time: isoTime(sale.opensAtMs) };
    case 'closing':
      return { time: isoTime(sale.closesAtMs) };
    case 'waitlist':
      return { time: isoTime(Math.max(sale.closesAtMs, lastWinAtMs(sale))) };
    case 'pickup':
      return sale.collectByMs === null ? null : { time: isoTime(sale.collectByMs) };
    case 'payment-window':
      return { seconds: windowOf(sale) };
    case 'household':
      return sale.onePerHousehold ? {} : null;
    case 'countries':
      return sale.shipping?.countries ? { countries: sale.shipping.countries } : null;
    case 'extra':
      return item ? { title: nameOf(item), extra: Boolean(item.extra) } : null;
    default:
      return item ? { title: nameOf(item) } : {};
  }
}

/** A variant with a title of its own may not mention the option that has changed. */
const nameOf = ({ title, options = [] }: SaleItem): string =>
  [title, ...options.map(({ value }) => value).filter((value) => !title.includes(value))].join(', ');

/** While any price is honoured, cuts are recorded too, because an order takes all of its prices from one moment. */
function honouredPrices(before: Sale, after: Sale, nowMs: number, priceRise: PriceRise): SaleEdits['prices'] {
  const prices = { ...before.edits?.prices };
  const kept = keptItems(before.items, after.items);
  const rises = kept.map((item) => item.after.price.amount - item.before.price.amount);
  const isHonouring = Object.keys(prices).length > 0 || (priceRise === 'honour' && rises.some((rise) => rise > 0));
  for (const [at, { before: item }] of kept.entries()) {
    const itemId = idOfItem(before, item);
    const former = { version: before.version, price: item.price.amount, untilMs: nowMs };
    if (rises[at]! > 0 && priceRise === 'ask') delete prices[itemId];
    else if (rises[at] !== 0 && isHonouring) prices[itemId] = [...(prices[itemId] ?? []), former];
  }
  // An item that is dropped and added again is a new offer.
  const offered = new Set(after.items.map((item) => idOfItem(after, item)));
  return Object.fromEntries(Object.entries(prices).filter(([itemId]) => offered.has(itemId)));
}
