import { laterWaves, refuse, type Cause, type Refusal, type SaleDocument } from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';

type Item = SaleDocument['items'][number];

/**
 * The event that a wave was added can arrive before its units are in the sale cache. So the wave counts as coming for
 * this long, and no page says "sold out" in between.
 */
const arrivesWithinMs = 3_000;
/** The items with waves, searched once for each version of a sale. */
const planned = new WeakMap<SaleDocument, readonly Item[]>();

/** When the sale releases more units of an item. Undefined if all have come. */
export function nextUnitsOf(
  { waves, wavesAddedAtMs = [], pulled }: Item,
  { opensAtMs }: Pick<SaleDocument, 'opensAtMs'>,
  nowMs: number,
): string | undefined {
  if (!waves || pulled) return undefined;
  const isArriving = nowMs < (wavesAddedAtMs.at(-1) ?? -Infinity) + arrivesWithinMs;
  const next = laterWaves(waves)[wavesAddedAtMs.length - Number(isArriving)];
  return next && isoTime(opensAtMs + next.afterMs);
}

/** When the sale releases more units of any item. Undefined if all have come. */
export function nextUnits(document: SaleDocument, nowMs: number): string | undefined {
  let items = planned.get(document);
  if (!items) planned.set(document, (items = document.items.filter(({ waves }) => waves)));
  return items.flatMap((item) => nextUnitsOf(item, document, nowMs) ?? []).sort()[0];
}

interface SoldOut {
  itemId: string;
  remaining: number;
  /** Whether unpaid orders can expire in time for their units to be sold again. */
  mayReturn: boolean;
  nextUnitsAt: string | undefined;
}

export const soldOut = (cause: Cause, { nextUnitsAt, mayReturn, ...item }: SoldOut): Refusal =>
  refuse('SOLD_OUT', cause, {
    ...item,
    mayReturn: mayReturn || nextUnitsAt !== undefined,
    ...(nextUnitsAt ? { nextUnitsAt } : {}),
  });

/** Units that come back stay off sale too. */
export const itemPulled = (itemId: string): Refusal =>
  refuse('SOLD_OUT', 'item-pulled', { itemId, remaining: 0, mayReturn: false });
