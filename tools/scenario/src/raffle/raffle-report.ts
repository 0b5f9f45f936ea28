import { number } from '../report/counts.js';
import type { CheckedItem, SeenRaffle } from '../verdict/evidence.js';
import { turnsOf } from '../verdict/raffle-rules.js';

/** How a raffle went. */
export interface RaffleReport {
  entries: number;
  /** The round of the beacon. Null: the draw had none. */
  round: number | null;
  /** From the draw until every unit had its first order. */
  grantsSeconds: number;
  /** Entries that got an order, and those that got none although a higher number got their item. */
  winners: number;
  skipped: number;
  /** What the verifier has printed about the export. */
  verifier: string[];
}

export function raffleReport(raffle: SeenRaffle, items: readonly CheckedItem[]): RaffleReport {
  const turns = items.map(({ itemId }) => turnsOf(raffle, itemId));
  const first = items.flatMap(({ quota }, at) => turns[at]!.slice(0, quota)).flatMap(({ orders }) => orders);
  const grantedAtMs = Math.max(raffle.drawnAtMs, ...first.map(({ createdAt }) => Date.parse(createdAt)));
  const winners = turns.flat().filter(({ orders }) => orders.length > 0).length;
  return {
    entries: raffle.ranked.length,
    round: raffle.round,
    grantsSeconds: Math.ceil((grantedAtMs - raffle.drawnAtMs) / 100) / 10,
    winners,
    skipped: turns.flat().length - winners,
    verifier: raffle.verifier,
  };
}

/** The report as rows of text. */
export function raffleRows(report: RaffleReport): [string, string][] {
  const { entries, round, grantsSeconds, winners, skipped, verifier } = report;
  const beacon =
    round === null
      ? 'without a public beacon, which needs the internet: consistent, but not proven'
      : `with round ${round} of the beacon`;
  const sequence =
    skipped === 0 ? 'they are the lowest numbers of each item' : `${number(skipped)} lower numbers got NONE`;
  return [
    ['draw', `${number(entries)} entries, ${beacon}`],
    ['grants', `every unit had an order ${grantsSeconds} s after the draw`],
    ['sequence', `${number(winners)} entries got an order; computed from the public list, ${sequence}`],
    ['export', `verify.mjs says: ${verifier.at(-1)}`],
  ];
}
