import { raffleDigest, seedHash } from '@floodgate/contracts';
import { violation, type Evidence, type Violation, type Rule, type SeenRaffle } from './evidence.js';

/** The guarantees of a raffle, checked with the public list, the responses that buyers got, and the export. */
export const raffleRules: readonly Rule[] = [
  raffleIsThePromisedOne,
  eachEntryIsListed,
  lowestNumbersWin,
  exportVerifies,
];

/** The entries for an item with their orders, by number, up to the last one that has an order. */
export function turnsOf({ ranked, orders }: SeenRaffle, item: string) {
  const byEntry = Map.groupBy(orders, ({ account }) => account);
  const queue = ranked.filter(({ itemId }) => itemId === item);
  return queue
    .slice(0, queue.findLastIndex(({ pseudonym }) => byEntry.has(pseudonym)) + 1)
    .map((entry) => ({ ...entry, orders: byEntry.get(entry.pseudonym) ?? [] }));
}

function* raffleIsThePromisedOne({ raffle }: Evidence): Iterable<Violation> {
  if (!raffle) return;
  const list = raffle.ranked.toSorted((one, other) => (one.pseudonym < other.pseudonym ? -1 : 1));
  if (seedHash(raffle.seed) !== raffle.promised.seedHash)
    yield violation('unexplained', 'draw', 'the seed of the raffle is not the one whose hash was published');
  if (raffleDigest(list) !== raffle.promised.digest)
    yield violation('unexplained', 'draw', 'the list of the raffle is not the one whose digest was published');
}

function* eachEntryIsListed({ raffle }: Evidence): Iterable<Violation> {
  const listed = new Map(raffle?.ranked.map((entry) => [entry.pseudonym, entry]));
  for (const [pseudonym, { itemId, number }] of raffle?.entrants ?? []) {
    const entry = listed.get(pseudonym);
    if (entry?.itemId !== itemId) yield violation('lost', pseudonym, `the list lacks entry ${pseudonym} for ${itemId}`);
    else if (number !== null && number !== entry.number)
      yield violation(
        'unexplained',
        pseudonym,
        `entry ${pseudonym} was told number ${number}, and has ${entry.number}`,
      );
  }
}

/** Only a person in the browser can take an entry back, and so be passed over. The verifier checks these entries. */
function* lowestNumbersWin({ raffle, items }: Evidence): Iterable<Violation> {
  if (!raffle) return;
  for (const { pseudonym, itemId, number, orders } of items.flatMap((item) => turnsOf(raffle, item.itemId))) {
    if (orders.length === 0 && raffle.entrants.has(pseudonym))
      yield violation('lost', pseudonym, `number ${number} got no order for ${itemId}, and a higher number got one`);
    if (orders.length > 1) yield violation('duplicated', pseudonym, `number ${number} got ${orders.length} orders`);
  }
}

function* exportVerifies({ raffle }: Evidence): Iterable<Violation> {
  // The verifier has only the key of drand's chain. With another beacon, its last line goes on with what it could not check.
  if (raffle && !raffle.verifier.at(-1)?.startsWith('verified'))
    yield violation(
      'unexplained',
      'export',
      `the verifier rejects the export: ${raffle.verifier.slice(-4).join('; ')}`,
    );
}
