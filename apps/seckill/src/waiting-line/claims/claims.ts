import type { ItemQuantity } from '@floodgate/contracts';
import type { Call } from '../calls.js';
import { clamp } from '../pace.js';

/**
 * This file decides who may take units in a sale with a line. An attempt may take them if enough are left afterwards for everybody ahead
 * of it: for the claims with a lower rank, and for the lower numbers that still have time to come.
 */

/** In a sale without a limit, this many units are kept for a buyer who has not come yet. With more, even large stocks would be scarce. */
const unitsWithoutLimit = 10;
/** The most units of one item in a reservation. */
const quantityMax = 100;
/** How long an attempt waits before it is decided again: `min` for claims that are being served, up to `max` for buyers who may come. */
const waitMs = { min: 50, max: 500 };
/**
 * An attempt does not wait if those ahead of it want this many more units than are left. So the claims stay few, although the whole line
 * may ask for one returned unit.
 */
const surplusMax = 500;

/** A person's attempt that waits for its units, or is being decided. */
export interface Claim {
  pseudonym: string;
  /** 0 if the person has no place, or has used it. */
  number: number;
  /** The number, if the buyer came in time. Infinity: behind all places, also for a number that is not called. */
  rank: number;
  /** Decides between equal ranks: when the buyer joined the line, or arrived late. */
  sinceMs: number;
  items: ItemQuantity[];
}

/**
 * The claim of an attempt, and how many places up to its rank are used: all, and those above `settledTo`. Null while another attempt of
 * the person is being decided.
 */
export type Arrival = { claim: Claim; usedAhead: number; usedUnsettled: number } | null;

/** The claims of a line at one moment. */
export interface Claims {
  nowMs: number;
  /** Numbers up to `calledTo` are called. Those up to `settledTo` have had their time to come. Those up to `joined` were drawn. */
  line: { calledTo: number; settledTo: number; joined: number; last: number; calls: readonly Call[] };
  /** The arrivals' items for which all called numbers have time again, and until when. 0: not known yet. */
  recalls: ReadonlyMap<string, number>;
  all: readonly Claim[];
  /** One for each attempt that has just come. */
  arrivals: readonly Arrival[];
}

/** An item in all lanes. It must be read after the claims, so that each unit is either claimed or gone. */
export interface ItemStock {
  available: number;
  /** Units between two lanes. For a moment, they may also count as available. */
  moving: number;
  mayReturn: boolean;
  /** The most that one person may buy; null: no limit. */
  limit: number | null;
}

/**
 * What an attempt may do. `behind`: it cannot wait, because too many are ahead or its number is not called. `needs-number`: the same for a
 * buyer without a place.
 */
export type Turn =
  | { word: 'reserve' }
  | { word: 'waits'; waitMs: number }
  | { word: 'sold-out'; itemId: string; remaining: number; mayReturn: boolean }
  | { word: 'behind' | 'needs-number' };

/** The units that others want of an item: `claimed` in all, and the part of it that is `kept` for them anyway, while they have time. */
interface Demand {
  claimed: number;
  kept: number;
}

/** The turn of each arrival, in their order. */
export function decideTurns(claims: Claims, stock: ReadonlyMap<string, ItemStock>): Turn[] {
  const arrivals = new Map(claims.arrivals.flatMap((arrival) => (arrival ? [[arrival.claim, arrival] as const] : [])));
  const demands = new Map([...stock.keys()].map((itemId) => [itemId, { claimed: 0, kept: 0 }]));
  const turns = new Map<Claim, Turn>();
  const outside: NonNullable<Arrival>[] = [];
  for (const claim of claims.all.toSorted(byRank)) {
    const arrival = arrivals.get(claim);
    if (arrival && isOutside(claim, claims)) outside.push(arrival);
    else if (arrival) turns.set(claim, turnInLine(arrival, claims, stock, demands));
    for (const { itemId, quantity } of claim.items) {
      const demand = demands.get(itemId);
      if (!demand) continue;
      demand.claimed += quantity;
      if (claim.number > settledFor(itemId, claims)) demand.kept += Math.min(quantity, unitsEach(stock.get(itemId)!));
    }
  }
  for (const arrival of outside) turns.set(arrival.claim, turnOutside(arrival, claims, stock, demands));
  return claims.arrivals.map((arrival) =>
    arrival ? turns.get(arrival.claim)! : { word: 'waits', waitMs: waitMs.min },
  );
}

/** Whether the claim's number is called, and its time to come is not over. */
export const isInTime = ({ number, rank, items }: Claim, claims: Claims): boolean =>
  rank === number && items.some(({ itemId }) => number > settledFor(itemId, claims));

/** The free units that no called buyer asks for. Only these need further buyers. */
export function unclaimedUnits(claims: readonly Claim[], available: ReadonlyMap<string, number>): number {
  const left = new Map(available);
  for (const { rank, items } of claims)
    if (rank < Infinity) for (const { itemId, quantity } of items) left.set(itemId, (left.get(itemId) ?? 0) - quantity);
  return left.values().reduce((sum, units) => sum + Math.max(0, units), 0);
}

/** @param ahead the demand of the claims with a lower rank */
function turnInLine(
  { claim, usedAhead, usedUnsettled }: NonNullable<Arrival>,
  claims: Claims,
  stock: ReadonlyMap<string, ItemStock>,
  ahead: ReadonlyMap<string, Demand>,
): Turn {
  const soldOut = soldOutFor(claim, stock);
  if (soldOut) return soldOut;
  const upTo = Math.min(claim.rank, claims.line.last);
  let turn: Turn = { word: 'reserve' };
  for (const { itemId, quantity } of claim.items) {
    const item = stock.get(itemId)!;
    const { claimed, kept } = ahead.get(itemId)!;
    const settledTo = settledFor(itemId, claims);
    const used = claims.recalls.has(itemId) ? usedAhead : usedUnsettled;
    const others = Math.max(0, personsMax(settledTo, upTo, claims.line) - used - (claim.number > settledTo ? 1 : 0));
    if (Math.max(claimed, claimed - kept + others * unitsEach(item)) + quantity <= item.available) continue;
    if (claimed > item.available + surplusMax) return { word: 'behind' };
    const dueMs = claims.recalls.get(itemId) ?? claims.line.calls.find(([number]) => number >= upTo)?.[1];
    const leftMs = others === 0 ? 0 : (dueMs || Infinity) - claims.nowMs;
    turn = { word: 'waits', waitMs: clamp(leftMs, waitMs.min, waitMs.max) };
  }
  return turn;
}

/** An attempt outside of the called numbers gets units only if enough are left for the whole line. @param all with its own demand */
function turnOutside(
  { claim, usedAhead }: NonNullable<Arrival>,
  { line }: Claims,
  stock: ReadonlyMap<string, ItemStock>,
  all: ReadonlyMap<string, Demand>,
): Turn {
  const others = Math.max(0, personsMax(0, line.last, line) - usedAhead - (claim.number > 0 ? 1 : 0));
  const isPlenty = claim.items.every(({ itemId }) => {
    const item = stock.get(itemId)!;
    return all.get(itemId)!.claimed + others * unitsEach(item) <= item.available;
  });
  if (isPlenty) return { word: 'reserve' };
  return soldOutFor(claim, stock) ?? { word: claim.number > 0 ? 'behind' : 'needs-number' };
}

function soldOutFor({ items }: Claim, stock: ReadonlyMap<string, ItemStock>): Turn | null {
  for (const { itemId, quantity } of items) {
    const { available, moving, mayReturn } = stock.get(itemId)!;
    if (available + moving < quantity) return { word: 'sold-out', itemId, remaining: available + moving, mayReturn };
  }
  return null;
}

/**
 * The most persons who have a number above `from` and up to `to`. Later numbers belong to one person each, but several persons can draw
 * the same one. The margin for that is six standard deviations, and is too small in fewer than one of a hundred million cases.
 */
function personsMax(from: number, to: number, { joined }: Claims['line']): number {
  const drawn = Math.max(0, Math.min(to, joined) - from);
  const later = Math.max(0, to - Math.max(from, joined));
  return later + (drawn === 0 ? 0 : Math.min(joined, Math.ceil(drawn + 6 * Math.sqrt(drawn) + 6)));
}

const isOutside = ({ rank }: Claim, { line }: Claims): boolean => rank === Infinity && line.last > line.calledTo;

/** The numbers up to this one have had their time to come for the item. */
const settledFor = (itemId: string, { recalls, line }: Claims): number => (recalls.has(itemId) ? 0 : line.settledTo);

const unitsEach = ({ limit }: ItemStock): number => Math.min(limit ?? unitsWithoutLimit, quantityMax);

const byRank = (a: Claim, b: Claim): number =>
  a.rank - b.rank || a.sinceMs - b.sinceMs || (a.pseudonym < b.pseudonym ? -1 : 1);
