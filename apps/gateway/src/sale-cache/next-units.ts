import { laterWaves, refuse, type Cause, type Refusal, type SaleDocument } from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import type { LaneSnapshot } from './lane-snapshot.js';

type Item = SaleDocument['items'][number];

/**
 * The event that a wave was added can arrive before its units are in the sale cache. So the wave counts as coming for
 * this long, and no page says "sold out" in between.
 */
const arrivesWithinMs = 3_000;
/** The items with waves, searched once for each version of a sale. */
const planned = new WeakMap<SaleDocument, readonly Item[]>();

/** When more units of an item are due, in a wave or from an earlier session. Undefined if all have come. */
export function nextUnitsOf(
  item: Item,
  document: SaleDocument,
  lanes: readonly LaneSnapshot[],
  nowMs: number,
): string | undefined {
  const leftovers = lanes.map(({ leftoversAtMs }) => leftoversAtMs.get(item.itemId) ?? Infinity);
  return earliest([nextWaveAtMs(item, document, nowMs), ...leftovers]);
}

/** When more units of any item are due. Undefined if all have come. */
export function nextUnits(document: SaleDocument, lanes: readonly LaneSnapshot[], nowMs: number): string | undefined {
  const items = planned.getOrInsertComputed(document, () => document.items.filter(({ waves }) => waves));
  const waves = items.map((item) => nextWaveAtMs(item, document, nowMs));
  return earliest([...waves, ...lanes.map((lane) => lane.firstLeftoversAtMs)]);
}

/** When the awaited leftovers of these items are due. Null if the sale expects none at all. */
export function leftoversOf(
  items: readonly { itemId: string }[],
  lanes: readonly LaneSnapshot[],
): Map<string, string | undefined> | null {
  if (lanes.every(({ leftoversAtMs }) => leftoversAtMs.size === 0)) return null;
  const dueAt = (itemId: string) => earliest(lanes.map(({ leftoversAtMs }) => leftoversAtMs.get(itemId) ?? Infinity));
  return new Map(items.map(({ itemId }) => [itemId, dueAt(itemId)]));
}

function nextWaveAtMs(
  { waves, wavesAddedAtMs = [], pulled }: Item,
  { opensAtMs }: SaleDocument,
  nowMs: number,
): number {
  if (!waves || pulled) return Infinity;
  const isArriving = nowMs < (wavesAddedAtMs.at(-1) ?? -Infinity) + arrivesWithinMs;
  return opensAtMs + (laterWaves(waves)[wavesAddedAtMs.length - Number(isArriving)]?.afterMs ?? Infinity);
}

function earliest(timesMs: readonly number[]): string | undefined {
  const atMs = Math.min(...timesMs);
  return atMs === Infinity ? undefined : isoTime(atMs);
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
