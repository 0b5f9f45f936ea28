import { createHash, createHmac } from 'node:crypto';
import { z } from 'zod';
import { saleKey } from '../ids.js';
import { personKeyInSale, type CountingSale } from '../people/person.js';

/** A round of the public beacon drand. `randomness` is the SHA-256 of the signature; both are hex. */
export interface BeaconRound {
  /** The hash that names the beacon's chain. */
  chain: string;
  round: number;
  randomness: string;
  signature: string;
}

/** A round that is announced for a draw, and the time at which the beacon publishes it. */
export interface NamedRound {
  chain: string;
  round: number;
  atMs: number;
}

/** When a chain of the beacon publishes its rounds: the first in Unix seconds, and then one every `period` seconds. */
export interface BeaconTimes {
  genesis_time: number;
  period: number;
}

/** The first round that is published at this time or later. */
export function roundFrom(
  { genesis_time: genesis, period }: BeaconTimes,
  fromMs: number,
): { round: number; atMs: number } {
  const round = Math.max(1, Math.ceil((fromMs / 1_000 - genesis) / period) + 1);
  return { round, atMs: (genesis + (round - 1) * period) * 1_000 };
}

/** What the draw of a waiting line is computed from. The seed follows from the sale's secret. */
export const drawSchema = z.object({
  joined: z.int().min(1),
  digest: z.string(),
  beacon: z
    .object({ chain: z.string(), round: z.int().min(1), randomness: z.string(), signature: z.string() })
    .nullable(),
});

/** The input of a draw, besides the seed of the sale. */
export interface Draw {
  /** Accounts in the draw. */
  joined: number;
  /** See {@link joinedDigest}. */
  digest: string;
  /** Published after the digest. Null: no public randomness took part, so the draw cannot be proven. */
  beacon: BeaconRound | null;
}

/**
 * Replaces the account's id in the waiting line and in exports of the sale. It is the same in the whole sale, and only the sale's secret
 * connects it to the account. 32 hex characters.
 * @param secretHex the sale's `ridSecret`
 */
export const pseudonymOf = (secretHex: string, accountId: string): string =>
  createHmac('sha256', saleKey(secretHex)).update(`account in export: ${accountId}`).digest('hex').slice(0, 32);

/**
 * The pseudonyms under which a line may have the place of an account; the first that it has counts. A place is stored under the
 * person's key, but earlier releases stored it under the account.
 */
export const placePseudonymsOf = (sale: CountingSale & { ridSecret: string }, accountId: string): string[] =>
  [...new Set([accountId, personKeyInSale(sale, accountId)])].map((name) => pseudonymOf(sale.ridSecret, name));

/**
 * The seed of the sale's draw, hex. It follows from the sale's secret, which never changes, so the platform cannot change it after buyers
 * have joined. {@link seedHash} is public before buyers join, the seed itself after the draw.
 */
export const drawSeed = (secretHex: string): string =>
  createHmac('sha256', saleKey(secretHex)).update('seed of the draw').digest('hex');

export const seedHash = (seed: string): string => sha256(Buffer.from(seed, 'hex'));

interface DrawInput {
  digest: string;
  beacon: Pick<BeaconRound, 'randomness'> | null;
}

/** The key of the draw, hex. */
export const drawKey = (seed: string, { digest, beacon }: DrawInput): string =>
  sha256(`${seed}\n${digest}\n${beacon?.randomness ?? ''}`);

/**
 * The number of an account in the draw: from 1 to `joined`, each equally likely, whatever the account did. Several accounts may have the
 * same number, and some numbers have none.
 */
export function drawnNumber(key: string, pseudonym: string, joined: number): number {
  const part = createHmac('sha256', saleKey(key)).update(pseudonym).digest('hex');
  return 1 + Number((BigInt(joined) * BigInt(`0x${part}`)) >> 256n);
}

/** SHA-256 of all pseudonyms in the draw, sorted, each followed by a line break. */
export function joinedDigest(sorted: Iterable<string>): string {
  const digest = createHash('sha256');
  for (const pseudonym of sorted) digest.update(`${pseudonym}\n`);
  return digest.digest('hex');
}

const sha256 = (data: string | Buffer): string => createHash('sha256').update(data).digest('hex');
