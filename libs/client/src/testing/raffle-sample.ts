import { createHash } from 'node:crypto';
import { drawKey, drawSeed, pseudonymOf, raffleDigest, raffleNumbers, seedHash } from '@floodgate/contracts';
import type { Raffle, RaffleEntry } from '../types.js';

/** Round 1000 of drand's chain quicknet, as it was published. */
const chain = '52db9ba70e0cc0f6eaf7803dd07447a1f5477735fd3f661792ba94600c84e971';
const signature = 'b44679b9a59af2ec876b1a6b1ad52ea9b1615fc3982b19576350f93447cb1125e342b73a8dd2bacbe47e4b6b63ed5e39';
const roundAt = '2023-08-23T15:59:24.000Z';
const closedAt = '2023-08-23T15:58:24.000Z';

export const randomnessOf = (hex: string): string => createHash('sha256').update(hex, 'hex').digest('hex');

export interface DrawnRaffle {
  raffle: Raffle;
  /** The entry with the number that was asked for. */
  entry: RaffleEntry;
  /** The pages of the list. */
  list: [pseudonym: string, itemId: string][][];
}

interface Options {
  entries: number;
  number: number;
  itemId?: string;
  pageSize?: number;
  /** What differs from the real round. Null: a draw without a beacon. */
  beacon?: Partial<NonNullable<Raffle['beacon']>> | null;
}

/** Raffle S1, drawn with the functions that the platform uses. */
export function drawnRaffle({ entries, number, itemId = 'I1', pageSize = 10_000, ...more }: Options): DrawnRaffle {
  const secret = '5e'.repeat(32);
  const pseudonyms = Array.from({ length: entries }, (_, index) => pseudonymOf(secret, `buyer ${index}`)).sort();
  const digest = raffleDigest(pseudonyms.map((pseudonym) => ({ pseudonym, itemId })));
  const real = { chain, round: 1_000, signature, randomness: randomnessOf(signature) };
  const beacon = more.beacon === null ? null : { ...real, ...more.beacon };
  const seed = drawSeed(secret);
  const numbers = raffleNumbers(drawKey(seed, { digest, beacon }), pseudonyms);
  const list = Array.from({ length: Math.ceil(entries / pageSize) }, (_, page) =>
    pseudonyms.slice(page * pageSize, (page + 1) * pageSize).map((one): [string, string] => [one, itemId]),
  );
  const round = { chain: beacon?.chain ?? chain, round: 1_000, at: roundAt };
  return {
    list,
    raffle: {
      saleId: 'S1',
      state: 'DRAWN',
      entriesCloseAt: closedAt,
      closedAt,
      drawnAt: roundAt,
      pages: list.length,
      entries,
      digest,
      round,
      beacon,
      seed,
      seedHash: seedHash(seed),
      items: [{ itemId, units: 640, entries, unpaid: 40, paid: 600, lastNumber: 655 }],
    },
    entry: {
      saleId: 'S1',
      itemId,
      enteredAt: closedAt,
      state: 'WAITING',
      number,
      ahead: 156,
      outReason: null,
      reservationId: null,
      receipt: 'signed',
      pseudonym: pseudonyms.find((one) => numbers.get(one) === number) ?? '',
    },
  };
}
