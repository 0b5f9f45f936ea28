import type { SaleLine } from '@floodgate/client';
import { drawKey, drawnNumber, joinedDigest, seedHash } from '@floodgate/contracts';
import type { Exchange } from '../buyers/history.js';
import {
  violation,
  type Evidence,
  type Violation,
  type Rule,
  type SeenWaitingLine,
  type SeenPlace,
} from './evidence.js';
import { passedBuyers } from './overtaking.js';

type Draw = NonNullable<SaleLine['draw']>;

/** The guarantees of the waiting line, checked with the responses that buyers got. */
export const waitingLineRules: readonly Rule[] = [
  eachAccountHasOneNumber,
  drawIsThePromisedOne,
  drawnNumbersFollowFromTheKey,
  laterNumbersWait,
  nobodyIsOvertaken,
];

/** The draw as it was published; null before that. */
export const drawIn = ({ looks }: SeenWaitingLine): Draw | null => looks.at(-1)?.line.draw ?? null;

/** Whether the account took part in the draw. If the first response was lost, a later one contained the account's number. */
export const isDrawn = ({ inDraw, numbers }: SeenPlace, draw: Draw): boolean =>
  inDraw || [...numbers].some((number) => number <= draw.joined);

/** The account's first number that has not expired: from the public key if it took part in the draw, otherwise from a response. */
export function numberOf(line: SeenWaitingLine, place: SeenPlace): number | null {
  const draw = drawIn(line);
  const drawn = draw && isDrawn(place, draw) ? [drawnNumber(draw.key, place.pseudonym, draw.joined)] : [];
  const later = [...place.numbers].filter((number) => number > (draw?.joined ?? 0)).sort((a, b) => a - b);
  const numbers = [...drawn, ...later];
  return numbers.find((number) => number >= validFromOf(line)) ?? numbers.at(-1) ?? null;
}

/** An account gets another number only if a reservation has used the old one, or if an earlier release let it expire. */
function* eachAccountHasOneNumber(evidence: Evidence): Iterable<Violation> {
  const validFrom = validFromOf(evidence.line);
  const reserved = reservationCounts(evidence);
  for (const [buyer, numbers] of reportedNumbers(evidence)) {
    const valid = [...numbers].filter((number) => number >= validFrom);
    const extra = valid.length - 1 - (reserved.get(buyer) ?? 0);
    if (extra > 0)
      yield violation('duplicated', buyer, `account ${buyer} has the numbers ${valid.join(' and ')}`, extra);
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
  const joined = [...line.places.values()].filter((place) => isDrawn(place, draw)).map(({ pseudonym }) => pseudonym);
  // People who joined in the browser are in the list too.
  if (visitors !== true && joinedDigest(joined.toSorted()) !== draw.digest)
    yield violation(
      'unexplained',
      'draw',
      `the list of the draw is not that of the ${joined.length} accounts that joined`,
    );
}

/** Each account has the number that the draw gave it, until that is used or has expired. */
function* drawnNumbersFollowFromTheKey(evidence: Evidence): Iterable<Violation> {
  const { line } = evidence;
  const draw = line && drawIn(line);
  if (!draw) return;
  const reserved = reservationCounts(evidence);
  for (const [buyer, numbers] of reportedNumbers(evidence)) {
    const place = line.places.get(buyer)!;
    if (!isDrawn(place, draw)) continue;
    const drawn = drawnNumber(draw.key, place.pseudonym, draw.joined);
    const other = [...numbers].find((number) => number !== drawn && !(number > draw.joined && reserved.has(buyer)));
    if (other !== undefined && drawn >= validFromOf(line))
      yield violation('unexplained', buyer, `account ${buyer} has number ${other}, and the key gives ${drawn}`);
  }
}

/** No buyer is served while a buyer with an earlier number is still refused as too early. */
function* laterNumbersWait({ line, attempts }: Evidence): Iterable<Violation> {
  if (!line) return;
  const responses = [...attempts.values()].flatMap(({ buyer, exchanges }) =>
    exchanges.map((one) => ({ buyer, ...one })),
  );
  const refused = responses.flatMap(({ early, sentAtMs }) => (early ? { ...early, sentAtMs } : []));
  const reach = reachOf(line);
  for (const { word, buyer, answeredAtMs } of responses) {
    const place = word === 'ACCEPTED' ? line.places.get(buyer) : undefined;
    const number = place ? numberOf(line, place) : null;
    if (number === null) continue;
    const earlier = refused.find(
      (one) => one.sentAtMs > answeredAtMs && one.number < number && one.counter + reach < number,
    );
    if (earlier)
      yield violation(
        'unexplained',
        buyer,
        `number ${number} was served before number ${earlier.number}, which had come and was refused as too early`,
      );
  }
}

/**
 * Until an item first sells out, its units go to the lowest numbers that ask in time. Returned units are not judged, because the records do
 * not show who has stayed for them. Nor are buyers who have met a fault, or who want more than one unit.
 */
function* nobodyIsOvertaken({ line, attempts, items }: Evidence): Iterable<Violation> {
  if (!line) return;
  // The counter may have risen just after the look before.
  const looks = line.looks.map((look, at) => ({ atMs: (line.looks[at - 1] ?? look).atMs, counter: look.line.counter }));
  for (const { itemId, quota } of items) {
    const wanted = [...attempts.values()].filter(
      ({ items: [first, second] }) => first?.itemId === itemId && first.quantity === 1 && !second,
    );
    const buyers = [...Map.groupBy(wanted, ({ buyer }) => buyer)].map(([buyer, own]) => {
      const exchanges = own.flatMap((one) => one.exchanges).filter((one) => !isBeforeCall(one));
      const place = line.places.get(buyer);
      const wonAtMs = exchanges.find(({ word }) => word === 'ACCEPTED')?.answeredAtMs ?? Infinity;
      const number = (place && numberOf(line, place)) ?? Infinity;
      const askedAtMs = exchanges[0]?.sentAtMs ?? Infinity;
      return { buyer, itemId, number, askedAtMs, wonAtMs, hasUnit: wonAtMs < Infinity, exchanges };
    });
    const winners = buyers.filter(({ hasUnit }) => hasUnit).toSorted((a, b) => a.wonAtMs - b.wonAtMs);
    const refused = buyers.filter(({ hasUnit, exchanges }) => !hasUnit && isSoldOutOnly(exchanges));
    for (const { buyer, number } of passedBuyers([...winners.slice(0, quota), ...refused], looks).overtaken)
      yield violation('unexplained', buyer, `number ${number} asked in time, and a higher number got its unit`);
  }
}

const isBeforeCall = ({ early }: Exchange): boolean => early !== undefined && early.number > early.counter;

const isSoldOutOnly = (exchanges: readonly Exchange[]): boolean =>
  exchanges.some(({ word }) => word === 'SOLD_OUT') &&
  exchanges.every(({ word, early }) => word === 'SOLD_OUT' || early !== undefined);

/** How many attempts of each account got a reservation. */
function reservationCounts({ attempts }: Evidence): Map<string, number> {
  const counts = new Map<string, number>();
  for (const { buyer, exchanges } of attempts.values())
    if (exchanges.some(({ word }) => word === 'ACCEPTED')) counts.set(buyer, (counts.get(buyer) ?? 0) + 1);
  return counts;
}

/** Lower numbers have expired. */
const validFromOf = (line: SeenWaitingLine | undefined): number => line?.looks.at(-1)?.line.validFrom ?? 1;

/** All numbers that each account got in answers: when it joined, and when an attempt was too early. */
function reportedNumbers({ line, attempts }: Evidence): Map<string, Set<number>> {
  const reported = new Map([...(line?.places ?? [])].map(([buyer, { numbers }]) => [buyer, new Set(numbers)]));
  for (const { buyer, exchanges } of attempts.values())
    for (const { early } of exchanges) if (early) reported.get(buyer)?.add(early.number);
  return reported;
}

/**
 * How far a served number may be ahead of the counter: one that is reached within a second is on time. This is half of what the counter
 * has moved in three looks, because its speed changes, and gateways hear of it a moment later.
 */
const reachOf = ({ looks }: SeenWaitingLine): number =>
  Math.max(0, ...looks.map(({ line }, at) => (line.counter - (looks[at - 3]?.line.counter ?? 0)) / 2));
