import type { SaleLine } from '../types.js';
import type { Place, PlaceState } from './place.js';

/** The longest pause of a buyer whose turn is far. */
const safeMs = 150_000;
/** A line that has stood still may start again at any time. So its speed counts as at least this many numbers a second. */
const speedMin = 10;

/** Pauses between two polls of the line while the gateway is calm and the buyer's turn is far. */
const calmMs: Record<Exclude<PlaceState, 'over'>, number> = {
  joining: 10_000,
  draw: 60_000,
  drawn: 60_000,
  waiting: 60_000,
  paused: 10_000,
  called: 15_000,
  late: 30_000,
  'sold-out': 15_000,
};

/** A page polls either the stock or the line at the gateway's pace, and the other one this many times less often. */
export const secondaryFactor = 4;

/** Whether the buyer has a number and waits for its call. Then the line matters more than the stock. */
export const followsLine = (place: Place | null): boolean =>
  ['waiting', 'paused', 'sold-out'].includes(place?.state ?? '');

/** Adds up to a half at random, so that pages that were loaded together do not keep polling together. */
export const spread = (ms: number): number => ms * (1 + Math.random() / 2);

/**
 * How long a page waits before it polls the line again: the gateway's `lookAgainMs`, or less if the buyer's turn is near.
 * @param line with `lookAgainMs: Infinity`, the result has only the polls that the turn needs
 * @param nowMs by the platform's clock
 * @returns null if nothing will change
 * @deprecated Use `openSale`, which schedules its own polls.
 */
export function nextLineLookMs(place: Place, line: SaleLine, nowMs: number): number | null {
  if (place.state === 'over') return null;
  const early = 1 - Math.random() / 5;
  const pacedMs = spread(line.lookAgainMs ?? 0) * (followsLine(place) ? 1 : secondaryFactor);
  const neededMs = Math.max(1_000, neededInMs(place, line, nowMs, early));
  // The last limit is for a distant buyer, because the line may get much faster.
  return Math.min(Math.max(calmMs[place.state] * early, pacedMs), neededMs, (safeMs + neededMs / 10) * early);
}

/**
 * When the buyer's turn needs the next poll. After a known moment, the pages poll in the sequence of their numbers.
 * @param early a random factor a little below 1
 */
function neededInMs({ state, number, nextUnitsAt }: Place, line: SaleLine, nowMs: number, early: number): number {
  const untilMs = (time: string): number => Math.max(0, Date.parse(time) - nowMs);
  const distance = Math.max(0, (number ?? 0) - line.counter);
  // The counter moves in rounds while units are scarce, so its measured speed says little about the next seconds.
  const speed = Math.max(line.perSecond ?? -1, line.plannedPerSecond ?? -1);
  // Older gateways name no speed before they have measured it.
  const turnMs = early * (speed < 0 ? Math.min(distance, 4_000) : (distance * 1_000) / Math.max(speedMin, speed));
  switch (state) {
    case 'draw': {
      // Each buyer may draw the first number, so all pages must know theirs by the opening, whatever the pace is.
      const drawnInMs = untilMs(line.beacon?.at ?? line.drawAt) + 500;
      const leftMs = Math.abs(Date.parse(line.opensAt) - nowMs - drawnInMs);
      // A page that came early has seen only a part of the crowd, so it allows 5 ms for each buyer.
      return drawnInMs + Math.random() * Math.min(Math.max(line.lookAgainMs ?? 1_000, 5 * line.joined), leftMs * 0.9);
    }
    case 'drawn':
      return untilMs(line.opensAt) + 200 + turnMs;
    case 'waiting':
      return turnMs / 2;
    case 'paused':
      return Math.max(calmMs.paused * early, turnMs / 2);
    case 'sold-out': {
      // Units that return reach the next numbers first, and three times as many in each further round of 20 s.
      const rounds = Math.log(distance / (2 * (line.unitsLeft + line.unitsUnpaid) + 8) + 1) / Math.log(3);
      // The line's speed is outdated after the wait for a wave, so it counts as a number each millisecond.
      const waveMs = nextUnitsAt ? untilMs(nextUnitsAt) + distance * early : Infinity;
      return Math.min(calmMs[state] * early * Math.max(1, rounds), waveMs);
    }
    default:
      return Infinity;
  }
}
