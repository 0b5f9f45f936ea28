import { backOffMs } from '../back-off.js';
import type { QueueEntry, Sale, SaleItem } from '../types.js';
import { hasEnded, isFromBeforeOpening, lacksPosition } from './progress.js';

/** What a page with a waiting entry knows. All times are by the platform's clock. */
export interface Waiting {
  entry: Pick<QueueEntry, 'state' | 'items' | 'rank' | 'drawAt' | 'ranksAt' | 'skipReason'>;
  /** The sale with the last stock that the page has read. */
  sale: Pick<Sale, 'state' | 'opensAt' | 'closesAt' | 'queue'> & {
    items: readonly Pick<SaleItem, 'id' | 'remaining' | 'unpaid' | 'nextUnitsAt'>[];
    paymentWindowSeconds?: number;
    lookAgainMs?: number;
  };
  nowMs: number;
  /** When the entry was last read or written. */
  entryAtMs: number;
  /** The checks since the entry's rank or state, or the sale's state, last changed. */
  tries: number;
  /** From 0 to 1, drawn once per page. */
  random: number;
  /** Whether people ahead may have won or left since the entry was read. */
  hasMoved?: boolean;
}

export interface Check {
  inMs: number;
  /** The stock is cached, and is enough to show that an entry has not won. */
  reads: 'entry' | 'stock' | 'both';
}

/** The longest silence, because a merchant can move, cancel or restock a sale. It is below the proxy's idle timeout. */
const silenceMaxMs = 300_000;
/** This many pages can all check within a few seconds. */
const smallCrowd = 1_000;
/** In a larger crowd, most pages estimate their position instead of reading it. */
export const largeCrowd = 3_000;
/** By then after an opening, the cached stock shows what the first round has allocated. */
const stockSettlesMs = 3_500;
/** The last page checks this long after the opening, which leaves time for a retry within two minutes. */
const resultsWithinMs = 105_000;
/** The first seconds after an opening belong to the winners. Exact positions follow, at about the time of the waitlist's emails. */
const recountAfterMs = 20_000;
/** With fewer people ahead, a few cancelled orders are enough to win. */
const front = 5;

/**
 * When a waiting page sends its next request. It learns its position between the draw and the opening, and its result after the opening,
 * likely winners first. The schedule has no effect on who wins.
 */
export function nextCheck(waiting: Waiting): Check {
  const { entry, sale } = waiting;
  if (entry.state === 'ALLOCATED') return { reads: 'entry', inMs: backOff(waiting, 400, 1.5) };
  if (hasEnded(sale)) return { reads: 'entry', inMs: backOff(waiting, 400, 2, silenceOf(waiting)) };
  if (lacksPosition(entry)) return rankCheck(waiting);
  return isFromBeforeOpening(sale) || waiting.nowMs < Date.parse(sale.opensAt)
    ? resultCheck(waiting)
    : laterCheck(waiting);
}

/** Whether the page should estimate the entry's position from the draw in this stock, before it reads the entry. */
export const shouldEstimate = (entry: Waiting['entry'], { queue }: Waiting['sale']): boolean =>
  lacksPosition(entry) && (queue?.draw?.joined ?? 0) > largeCrowd;

/**
 * Whether a newer stock has too few units for an entry that was about to win. The units can disappear a moment before the stock says
 * which ranks got them, so only the entry can tell.
 */
export function mayHaveWon(before: Waiting, sale: Waiting['sale']): boolean {
  const wasPassed = isFromBeforeOpening(before.sale) && before.entryAtMs > Date.parse(sale.opensAt) + stockSettlesMs;
  return !wasPassed && standingOf(before).demand < 1 && standingOf({ ...before, sale }).demand >= 1;
}

/** Reads the cached stock until it shows the draw. Until then the entry has no news, and reading it would only slow the draw down. */
function rankCheck(waiting: Waiting): Check {
  const { entry, sale, nowMs, random } = waiting;
  const ranksAtMs = Date.parse(entry.ranksAt ?? entry.drawAt);
  if (ranksAtMs - nowMs > silenceMaxMs) return safetyCheck(waiting);
  const opensAtMs = Date.parse(sale.opensAt);
  const crowd = crowdOf(waiting);
  const nextSlot = (firstMs: number, everyMs: number): number =>
    firstMs + Math.max(0, Math.floor((nowMs - firstMs) / everyMs) + 1) * everyMs;

  // While people are still joining, about 330 pages retry per second. After the opening any page may have won, so up to 3,000 do.
  const calmMs = Math.max(1_000, 3 * crowd);
  const urgentMs = Math.min(calmMs, clamp(crowd / 3, 14_000, 30_000));
  // Ranking a large crowd takes seconds, and a page that came early has seen only a part of it.
  const fromMs = ranksAtMs + clamp((opensAtMs - ranksAtMs) / 6, 1_000, 10_000);
  let atMs = nextSlot(fromMs + random * clamp(opensAtMs - 1_000 - fromMs, urgentMs, 200 * crowd), calmMs);
  // Pages that checked too early all have a small `random`, so its later digits spread them out again.
  if (atMs > opensAtMs) atMs = nextSlot(opensAtMs + 1_000 + ((random * 100) % 1) * urgentMs, urgentMs);
  return {
    reads: (sale.queue?.isDrawn ?? nowMs > opensAtMs) ? 'both' : 'stock',
    inMs: Math.max(atMs - nowMs, backOff(waiting, 400, 1.1)),
  };
}

function resultCheck(waiting: Waiting): Check {
  const { sale, nowMs, entryAtMs, random } = waiting;
  const opensAtMs = Date.parse(sale.opensAt);
  if (opensAtMs - nowMs > silenceMaxMs) return safetyCheck(waiting);
  const units = sale.items.reduce((sum, { remaining }) => sum + remaining, 0);
  // Up to 2,000 likely winners check within ten seconds.
  const winnersMs = Math.min(2.5 * crowdOf(waiting), 20 * units, clamp(5 * units, 10_000, 60_000));
  const { demand } = standingOf(waiting);
  const isLikely = demand < 1;
  // A near miss wins if someone ahead drops out. For an unpopular size, that can happen at any rank.
  const rankMax = demand * (units || 1);
  const slotMs = isLikely ? 750 + 250 * random + demand * winnersMs : slotByRank(waiting, 1_000 + winnersMs, rankMax);
  const inMs = opensAtMs + slotMs - nowMs;
  if (isLikely && entryAtMs < opensAtMs) return { reads: 'entry', inMs: Math.max(0, inMs) };
  return { reads: 'stock', inMs: inMs > 0 ? inMs : backOff(waiting, 400, 2) };
}

/** After the opening, a page checks the more rarely, the less likely it is to get a unit. */
function laterCheck(waiting: Waiting): Check {
  const { sale, nowMs, entryAtMs, tries, random } = waiting;
  const { ahead, demand, isSoldOut, mayInherit } = standingOf(waiting);
  if (demand < 1 && sale.state === 'OPEN' && tries < 3)
    return { reads: 'entry', inMs: backOff(waiting, 400 + 2 * ahead, 1.5) };

  let pauseMs = silenceOf(waiting) / (mayInherit ? 2 : 1);
  if (!isSoldOut) pauseMs = backOff(waiting, Math.max(1_000, demand < 1 ? 2 * ahead : (sale.lookAgainMs ?? 0)), 1.05);
  else if (ahead < front) pauseMs = backOff(waiting, 2_000, 1.25);

  const moments = [sale.closesAt, ...sale.items.flatMap(({ nextUnitsAt }) => nextUnitsAt ?? [])];
  const plannedMs = moments.map((time) => Date.parse(time) + slotByRank(waiting) - nowMs).filter((ms) => ms > 0);
  // The stock does not show that people ahead have left, or what the buyer did on another device.
  const isEntryOld = nowMs - entryAtMs > Math.max(60_000, 5 * pauseMs) * (1 + random / 4);
  const inMs = Math.min(pauseMs, ...plannedMs);
  const recountMs = recountIn(waiting);
  return recountMs < inMs ? { reads: 'entry', inMs: recountMs } : { reads: isEntryOld ? 'both' : 'stock', inMs };
}

/** When to replace an estimated position with the server's count. In a crowd, only those with a chance do. */
function recountIn(waiting: Waiting): number {
  const { sale, nowMs, hasMoved, random } = waiting;
  if (!hasMoved || (crowdOf(waiting) > smallCrowd && !standingOf(waiting).mayInherit)) return Infinity;
  return Math.max(500 + 1_000 * random, Date.parse(sale.opensAt) + recountAfterMs + slotByRank(waiting) - nowMs);
}

const safetyCheck = ({ random }: Waiting): Check => ({ reads: 'stock', inMs: silenceMaxMs * (1 - random / 5) });

/** An unexpected winner should still have half of the time to pay. */
const silenceOf = ({ sale: { paymentWindowSeconds = Infinity }, random }: Waiting): number =>
  clamp(paymentWindowSeconds * 500, 60_000, silenceMaxMs) * (1 - random / 5);

/** How long after a release of units this page reads the stock: about 450 pages per second, in order of rank. */
function slotByRank(waiting: Waiting, notBeforeMs = 0, rankMax = Infinity): number {
  const fromMs = Math.max(stockSettlesMs, notBeforeMs);
  const behind = Math.max(0, Math.min(waiting.entry.rank ?? 0, rankMax) - smallCrowd);
  return fromMs + 750 * waiting.random + behind * Math.min(2.2, (resultsWithinMs - fromMs) / crowdOf(waiting));
}

/** The chances of the entry's most promising item. `demand` is the people ahead per unit left, so below 1 it is likely to win. */
function standingOf({ entry, sale }: Waiting): {
  ahead: number;
  demand: number;
  isSoldOut: boolean;
  /** Whether there are enough unpaid units to reach the entry if they return. */
  mayInherit: boolean;
} {
  const items = entry.items.map(({ itemId, quantity, ahead }) => {
    const { remaining = 0, unpaid = 0 } = sale.items.find(({ id }) => id === itemId) ?? {};
    const served = sale.queue?.items.find((one) => one.itemId === itemId)?.servedUpToRank ?? 0;
    const rank = entry.rank ?? 1;
    // Some of those ahead may have won since the entry was read.
    const stillAhead = (ahead ?? rank - 1) * (served < rank ? 1 - served / rank : 1);
    return { ahead: stillAhead, unpaid, usable: remaining < quantity ? 0 : remaining };
  });
  return {
    ahead: Math.min(...items.map(({ ahead }) => ahead)),
    demand: Math.min(...items.map(({ ahead, usable }) => (usable && !entry.skipReason ? ahead / usable : Infinity))),
    isSoldOut: items.every(({ usable }) => usable === 0),
    mayInherit: items.some(({ ahead, unpaid }) => ahead < unpaid),
  };
}

const crowdOf = ({ sale, entry }: Waiting): number => Math.max(sale.queue?.waiting ?? 0, entry.rank ?? 1);

const backOff = ({ tries, random }: Waiting, firstMs: number, factor: number, maxMs = 30_000): number =>
  backOffMs(tries, firstMs, maxMs, factor) * (1 + random / 2);

const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(max, value));
