import type { Stage, StagedSale } from '../stage.js';
import type { SeenWaitingLine, SeenPlace } from '../verdict/evidence.js';
import { drawIn, isDrawn, numberOf } from '../verdict/waiting-line-rules.js';
import { number } from './counts.js';

/** Interval between the figures in `calledUpTo`. */
const everySeconds = 10;

/** How the waiting line moved. */
export interface WaitingLineReport {
  /** Accounts in the draw, and those that came later. */
  joined: { drawn: number; later: number };
  /** Accounts whose number was called, and those of them that got a unit. */
  called: number;
  served: number;
  /** From the opening, or from joining after it, to the reservation. */
  longestWaitSeconds: number;
  /** The last number that was called, every ten seconds from the opening until it no longer changed. */
  calledUpTo: number[];
}

export function waitingLineReport(
  line: SeenWaitingLine,
  { attempts }: Stage,
  { opensAtMs }: StagedSale,
): WaitingLineReport {
  const draw = drawIn(line);
  const places = [...line.places.values()];
  const drawn = draw ? places.filter((place) => isDrawn(place, draw)).length : 0;
  const highest = Math.max(0, ...line.looks.map((look) => look.line.counter));
  const served = new Set<string>();
  const waitsMs = [...attempts.values()].flatMap(({ buyer, exchanges }) => {
    const accepted = exchanges.find(({ word }) => word === 'ACCEPTED');
    if (!accepted) return [];
    served.add(buyer);
    return accepted.answeredAtMs - Math.max(opensAtMs, line.places.get(buyer)?.joinedAtMs ?? 0);
  });
  // The last buyers may be served before anybody looks at the line again.
  const isCalled = ([buyer, place]: [string, SeenPlace]): boolean =>
    served.has(buyer) || (numberOf(line, place) ?? 0) <= highest;
  const last = line.looks.at(-1)?.line.counter ?? 0;
  const calledUpTo: number[] = [];
  for (let atMs = opensAtMs; calledUpTo.at(-1) !== last; atMs += everySeconds * 1_000)
    calledUpTo.push(line.looks.findLast((look) => look.atMs <= atMs)?.line.counter ?? 0);
  return {
    joined: { drawn, later: places.length - drawn },
    called: [...line.places].filter(isCalled).length,
    served: waitsMs.length,
    longestWaitSeconds: Math.round(Math.max(0, ...waitsMs) / 1_000),
    calledUpTo,
  };
}

/** The report as rows of text. */
export function waitingLineRows({
  joined,
  called,
  served,
  longestWaitSeconds,
  calledUpTo,
}: WaitingLineReport): [string, string][] {
  return [
    [
      'line',
      `${number(joined.drawn)} joined before the draw and ${number(joined.later)} after it; ${number(called)} were called, ${number(served)} got a unit, after at most ${longestWaitSeconds} s`,
    ],
    [
      'moved',
      `every ${everySeconds} s from the opening on, called up to number ${calledUpTo.map(number).join(', ') || 0}`,
    ],
  ];
}
