import { drawKey, drawnNumber, joinedDigest, seedHash } from '@floodgate/contracts';
import {
  violation,
  type Evidence,
  type QueueLook,
  type Rule,
  type SeenEntry,
  type SeenQueue,
  type Violation,
} from './evidence.js';

/** The guarantees of the queue, checked with the responses that buyers got. */
export const queueRules: readonly Rule[] = [
  ranksAreUnique,
  drawIsThePromisedOne,
  ranksFollowFromTheKey,
  nobodyIsOvertaken,
];

/** The draw as it was published; null before that. */
export const drawIn = ({ looks }: SeenQueue): QueueLook['line']['draw'] => looks.at(-1)?.line.draw ?? null;

/** `Infinity` if the buyer was never told a rank. */
export const rankOf = ({ ranks }: SeenEntry): number => Math.min(...ranks);

/** The entries whose rank comes from the draw. */
export const drawnEntries = (line: SeenQueue): SeenEntry[] =>
  [...line.entries.values()].filter((entry) => rankOf(entry) <= (drawIn(line)?.joined ?? 0));

/** A buyer keeps one rank, however often the entry is sent, and shares it with nobody. */
function* ranksAreUnique({ line }: Evidence): Iterable<Violation> {
  const owners = new Map<number, string>();
  for (const [buyer, { ranks }] of line?.entries ?? []) {
    if (ranks.size > 1)
      yield violation('duplicated', buyer, `account ${buyer} has the ranks ${[...ranks].join(' and ')}`);
    for (const rank of ranks) {
      if (owners.has(rank))
        yield violation('duplicated', buyer, `accounts ${owners.get(rank)} and ${buyer} both have rank ${rank}`);
      owners.set(rank, buyer);
    }
  }
}

/** The seed was fixed before anybody joined, and the key follows from it and from the list of those who joined. */
function* drawIsThePromisedOne({ line, visitors }: Evidence): Iterable<Violation> {
  const draw = line && drawIn(line);
  if (!draw) return;
  const promised = line.looks[0]!.line.seedHash;
  if (seedHash(draw.seed) !== promised)
    yield violation(
      'unexplained',
      'draw',
      `the hash of the seed is not ${promised}, which was published before the draw`,
    );
  if (drawKey(draw.seed, draw) !== draw.key)
    yield violation('unexplained', 'draw', 'the key of the draw does not follow from its seed and its list');
  const joined = drawnEntries(line).map(({ pseudonym = '' }) => pseudonym);
  // People who joined in the browser are in the list too.
  if (visitors !== true && joinedDigest(joined.toSorted()) !== draw.digest)
    yield violation(
      'unexplained',
      'draw',
      `the list of the draw is not that of the ${joined.length} accounts that joined`,
    );
}

/** A better rank never has a higher number in the published draw. */
function* ranksFollowFromTheKey({ line }: Evidence): Iterable<Violation> {
  const draw = line && drawIn(line);
  if (!draw) return;
  const numbers = drawnEntries(line)
    .toSorted((one, other) => rankOf(one) - rankOf(other))
    .map(({ pseudonym = '' }) => drawnNumber(draw.key, pseudonym, draw.joined));
  if (numbers.some((number, at) => number < (numbers[at - 1] ?? 0)))
    yield violation('unexplained', 'draw', 'the ranks are not in the order that the key of the draw gives');
}

/** Nobody gets an order while a better rank with the same request is waiting. This includes returned units. */
function* nobodyIsOvertaken({ line }: Evidence): Iterable<Violation> {
  for (const rivals of Map.groupBy(line?.entries ?? [], ([, { items }]) => JSON.stringify(items)).values()) {
    const winners = rivals.flatMap(([, entry]) => (entry.wonAtMs === undefined ? [] : entry));
    for (const [buyer, entry] of rivals) {
      if (entry.wonAtMs !== undefined) continue;
      const winner = winners.find((one) => rankOf(one) > rankOf(entry) && one.wonAtMs! < (entry.leftAtMs ?? Infinity));
      if (winner)
        yield violation('unexplained', buyer, `rank ${rankOf(winner)} was served while rank ${rankOf(entry)} waited`);
    }
  }
}
