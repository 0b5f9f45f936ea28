import type { Schemas } from '@floodgate/client';

export type LiveEvent = Schemas['LiveSale'];
export type Second = Schemas['SaleSecond'];

type Item = Schemas['LiveItem'];

export interface LiveItem extends Item {
  /** What was left at earlier times, the latest last. */
  seen: readonly { atMs: number; left: number }[];
}

/** A sale with everything that its events have told so far. */
export interface LiveSale extends Omit<LiveEvent, 'items' | 'course'> {
  atMs: number;
  items: readonly LiveItem[];
  /** Each second, the latest last. */
  course: readonly Second[];
  /** When the latest second of the course began. */
  secondMs: number;
}

const courseMax = 300;
/** The speed of an item is measured over this time. */
const speedMs = 10_000;
const speedMinMs = 1_500;

/** Adds an event to what is known. The first event of each connection has all items; the others have those that changed. */
export function joined(before: LiveSale | null, event: LiveEvent): LiveSale {
  const atMs = Date.parse(event.at);
  const known = new Map(before?.saleId === event.saleId ? before.items.map((item) => [item.id, item]) : []);
  const next = (item: Item): LiveItem => {
    const seen = known.get(item.id)?.seen ?? [];
    const from = seen.findLastIndex((one) => one.atMs <= atMs - speedMs);
    return { ...item, seen: [...seen.slice(Math.max(0, from)), { atMs, left: item.left }] };
  };
  const { course, ...sale } = event;
  if (course || !before)
    return {
      ...sale,
      atMs,
      items: event.items.map(next),
      course: [...(course ?? []), event.perSecond],
      secondMs: atMs,
    };
  const changed = new Map(event.items.map((item) => [item.id, item]));
  const isNewSecond = atMs - before.secondMs >= 950;
  return {
    ...sale,
    atMs,
    // Unchanged items stay the same objects, so that their rows are not drawn again.
    items:
      changed.size === 0
        ? before.items
        : before.items.map((item) => (changed.has(item.id) ? next(changed.get(item.id)!) : item)),
    course: [...(isNewSecond ? before.course : before.course.slice(0, -1)), event.perSecond].slice(-courseMax),
    secondMs: isNewSecond ? atMs : before.secondMs,
  };
}

/** In how many seconds the item is sold out if it sells as in the last ten seconds. Null if it hardly sells. */
export function soldOutIn({ left, seen }: Pick<LiveItem, 'left' | 'seen'>, nowMs: number): number | null {
  const first = seen.findLast(({ atMs }) => atMs <= nowMs - speedMs) ?? seen[0];
  if (!first || left === 0) return null;
  const sold = first.left - left;
  const passedMs = Math.min(nowMs - first.atMs, speedMs);
  return sold < 2 || passedMs < speedMinMs ? null : (left / sold) * (passedMs / 1_000);
}

/** The items that need attention first: those that are sold out soonest, then the others with units, then the empty ones. */
export function byUrgency(items: readonly LiveItem[], nowMs: number): string[] {
  const rank = (item: LiveItem): number =>
    item.left === 0 ? Infinity : (soldOutIn(item, nowMs) ?? 1e6 + (item.left / Math.max(1, item.quota)) * 1e6);
  return items
    .map((item) => [item.id, rank(item)] as const)
    .toSorted(([, a], [, b]) => (a === b ? 0 : a - b))
    .map(([id]) => id);
}
