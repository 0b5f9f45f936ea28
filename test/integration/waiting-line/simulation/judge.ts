import type { Buyer } from './crowd.js';
import type { Round } from './fake-lanes.js';
import type { SimulatedPlatform } from './simulated-platform.js';

const inTimeMs = 3_000;

/** What went against the rules of the line, in words. It looks only at what buyers did and got. */
export function violationsOf(buyers: readonly Buyer[], platform: SimulatedPlatform): string[] {
  return [
    ...overtaken(buyers, platform),
    ...buyers.filter(({ hasLostPlace }) => hasLostPlace).map(({ number }) => `number ${number} has lost its place`),
    ...buyers
      .filter(({ number, otherNumbers }) => otherNumbers.some((other) => other !== number))
      .map(({ number, otherNumbers }) => `one person has the numbers ${[number, ...otherNumbers].join(', ')}`),
  ];
}

function* overtaken(buyers: readonly Buyer[], platform: SimulatedPlatform): Iterable<string> {
  const { rounds } = platform.lanes;
  const repriced = new Set(buyers.flatMap((buyer) => [...buyer.repriced.keys()]));
  const wins = rounds.flatMap((round) => round.wins).sort((a, b) => a.atMs - b.atMs);
  const servedAtMs = new Map<string, number>();
  const usedNumbers = new Set<string>();
  /** The place by which each reservation was made. A number that its person has used before counts as none, and comes last. */
  const places = new Map<string, number>();
  for (const { rid, person, number, atMs } of wins) {
    places.set(rid, number === 0 || usedNumbers.has(`${person} ${number}`) ? Infinity : number);
    if (repriced.has(rid)) continue;
    usedNumbers.add(`${person} ${number}`);
    if (!servedAtMs.has(person)) servedAtMs.set(person, atMs);
  }
  const byItem = Map.groupBy(
    buyers.filter(({ kind, number }) => number > 0 && kind !== 'bot'),
    ({ itemId }) => itemId,
  );
  for (const round of rounds.filter(({ untilMs }) => untilMs < Infinity)) {
    // After an interruption, all called numbers begin again, also lower ones that had been late.
    const sinceMs = Math.max(0, ...platform.interruptedAtMs.filter((atMs) => atMs < round.untilMs));
    const highest = round.wins.reduce((most, { rid }) => Math.max(most, places.get(rid)!), 0);
    for (const buyer of byItem.get(round.itemId) ?? []) {
      if (buyer.number >= highest || (servedAtMs.get(buyer.accountId) ?? Infinity) <= round.untilMs) continue;
      if (round.wins.some(({ person }) => person === buyer.accountId) || !wasThere(buyer, round, platform)) continue;
      if (buyer.quantity > round.units) continue;
      // A buyer who has wanted more units than were left has no claim on the rest of this round.
      const shortAtMs = buyer.quantity > 1 ? buyer.refusedAtMs.find((atMs) => atMs > round.fromMs) : undefined;
      const untilMs = Math.min(buyer.leftAtMs, (shortAtMs ?? Infinity) - buyer.latencyMs / 2);
      const higher = round.wins.filter(
        ({ rid, atMs }) =>
          places.get(rid)! > buyer.number && atMs <= untilMs && atMs > Math.max(sinceMs, buyer.joinedAtMs),
      );
      if (higher.reduce((sum, { quantity }) => sum + quantity, 0) < buyer.quantity) continue;
      const { rid, atMs } = higher[0]!;
      yield `number ${buyer.number} got no ${round.itemId}, but place ${places.get(rid)} got one after ${atMs - platform.opensAtMs} ms`;
    }
  }
}

/** Whether the buyer has done what the promise asks: came within three seconds of the call, or stayed for units that return. */
function wasThere({ number, askedAtMs, kind, leftAtMs }: Buyer, round: Round, platform: SimulatedPlatform): boolean {
  const calledAtMs = platform.calls.find(({ counter }) => counter >= number)?.atMs ?? Infinity;
  if (calledAtMs > round.untilMs) return true;
  if (!round.isFirst && kind === 'leaves')
    return leftAtMs > round.untilMs && askedAtMs <= calledAtMs + inTimeMs && askedAtMs > round.fromMs + 1_000;
  const hasStayed = !round.isFirst && (askedAtMs < round.fromMs || calledAtMs > platform.lanes.soldOutAtMs + 1_500);
  return hasStayed || askedAtMs <= calledAtMs + inTimeMs;
}
