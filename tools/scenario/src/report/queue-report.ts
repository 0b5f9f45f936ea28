import type { StagedSale } from '../stage.js';
import type { SeenQueue } from '../verdict/evidence.js';
import { drawnEntries, rankOf } from '../verdict/queue-rules.js';
import { number } from './counts.js';

/** Interval between the figures in `calledUpTo`. */
const everySeconds = 10;

/** How the waiting line moved. */
export interface QueueReport {
  /** Accounts in the draw, and those that came later. */
  joined: { drawn: number; later: number };
  /** Accounts whose rank was reached, and those of them that were still waiting and got a unit. */
  called: number;
  served: number;
  /** From the opening, or from joining after it, to the reservation. */
  longestWaitSeconds: number;
  /** The highest rank that was served, every ten seconds from the opening until it no longer changed. */
  calledUpTo: number[];
}

export function queueReport(line: SeenQueue, { opensAtMs }: StagedSale): QueueReport {
  const entries = [...line.entries.values()];
  const drawn = drawnEntries(line).length;
  const winners = entries.filter(({ wonAtMs }) => wonAtMs !== undefined);
  const waitsMs = winners.map(({ wonAtMs, joinedAtMs }) => wonAtMs! - Math.max(opensAtMs, joinedAtMs));
  const highest = Math.max(0, ...winners.map(rankOf));
  const last = line.looks.at(-1)?.servedUpToRank ?? 0;
  const calledUpTo: number[] = [];
  for (let atMs = opensAtMs; calledUpTo.at(-1) !== last; atMs += everySeconds * 1_000)
    calledUpTo.push(line.looks.findLast((look) => look.atMs <= atMs)?.servedUpToRank ?? 0);
  return {
    joined: { drawn, later: entries.length - drawn },
    called: entries.filter((entry) => rankOf(entry) <= highest).length,
    served: waitsMs.length,
    longestWaitSeconds: Math.round(Math.max(0, ...waitsMs) / 1_000),
    calledUpTo,
  };
}

/** The report as rows of text. */
export function queueRows({ joined, called, served, longestWaitSeconds, calledUpTo }: QueueReport): [string, string][] {
  return [
    [
      'line',
      `${number(joined.drawn)} joined before the draw and ${number(joined.later)} after it; ${number(called)} reached their turn, ${number(served)} got a unit, after at most ${longestWaitSeconds} s`,
    ],
    [
      'moved',
      `every ${everySeconds} s from the opening on, served up to rank ${calledUpTo.map(number).join(', ') || 0}`,
    ],
  ];
}
