import type { Client } from '../client.js';
import type { Result } from '../http/refusal.js';
import { retry } from '../http/retry.js';
import type { Raffle, RaffleEntry, Schemas } from '../types.js';
import { keepsCommitments, notedClosing, notedPseudonym } from './commitments.js';
import { getRaffle, getRaffleEntry, rafflePath } from './raffle.js';

/**
 * The steps of the check, in their order.
 * - `unchanged`: the seed's hash, the digest and the round are those that this browser saw first.
 * - `seed`: the seed fits its hash.
 * - `beacon`: the draw used the round that was named, the randomness fits its signature, and the round was published after the buyer's
 *   entry and after the end of the entries, also as this browser first saw it.
 * - `list`: the list has the digest, and each entry once.
 * - `entry`: the list has the buyer's entry with its item, and no other entry that this browser knows as the buyer's.
 * - `number`: the buyer's number follows from list, seed and randomness.
 */
export const raffleCheckSteps = ['unchanged', 'seed', 'beacon', 'list', 'entry', 'number'] as const;
export type RaffleCheckStep = (typeof raffleCheckSteps)[number];

export interface RaffleCheck {
  /**
   * `consistent`: all steps have passed. That is no proof: the check does not show that list and seed were fixed before the round, that
   * the entry is only this buyer's, or who got the units. `wrong`: a step has failed.
   */
  verdict: 'consistent' | 'wrong';
  /** The place of the buyer's ticket among the entries for the same item, from 1. Null if a step has failed. */
  place: number | null;
  /** The first step that has failed. Null if all have passed. */
  failed: RaffleCheckStep | null;
  /**
   * `verified`: drand has signed the round. `unverified`: its signature was not checked, so compare the round at drand. `none`: the draw had
   * no beacon, so the platform could have known its result.
   */
  beacon: 'verified' | 'unverified' | 'none';
  /** What was checked. */
  raffle: Raffle;
  entry: RaffleEntry;
}

type Bytes = Uint8Array<ArrayBuffer>;
type Sha256 = (data: Bytes) => Uint8Array | Promise<Uint8Array>;

export interface RaffleCheckOptions {
  /** The end of the entries in the sale's terms, as buyers were shown it. The round must be later. */
  entriesCloseAt?: string;
  /** Called after each page of the list, with the share that is done, up to 1. */
  onProgress?: (share: number) => void;
  signal?: AbortSignal;
  /** Default: web cryptography, which pages without https do not have. There, pass `sha256` of @noble/hashes. */
  sha256?: Sha256;
  /** Verifies a BLS signature on G1 (RFC 9380), and may throw if it is malformed. Without it, the beacon is `unverified`. */
  isSigned?: (signature: Uint8Array, message: Uint8Array, publicKey: Uint8Array) => boolean;
}

/** The chain of drand whose key is known here, and not taken from the platform. */
const quicknet = {
  hash: '52db9ba70e0cc0f6eaf7803dd07447a1f5477735fd3f661792ba94600c84e971',
  publicKey:
    '83cf0f2896adee7eb8b5f01fcad3912212c437e0073e911fb90022d3e760183c8c4b450b6a0a6c3ac6a5776a2d1064510d1fec758c921cc22b0e17e63aaf4bcb5ed66304de9cf809bd274ca73bab4af5a6e9c76a4bc09e76eae8991ef5ece45a',
  firstRoundAtMs: 1_692_803_367_000,
  periodMs: 3_000,
};

/** A page of the list has half a megabyte. */
const pageTimeoutMs = 60_000;

/**
 * Computes the buyer's number from the published list, seed and beacon. It loads about 6 MB for 100,000 entries. A refusal means that
 * nothing was checked; it is `NOT_FOUND` before the draw, and without an entry.
 */
export async function checkRaffleResult(
  client: Client,
  saleId: string,
  options: RaffleCheckOptions = {},
): Promise<Result<RaffleCheck>> {
  const { sha256 = webSha256, isSigned } = options;
  const [published, own] = await Promise.all([
    retry(client, () => getRaffle(client, saleId)),
    retry(client, () => getRaffleEntry(client, saleId)),
  ]);
  if (!published.ok) return published;
  if (!own.ok) return own;
  const [raffle, entry] = [published.value, own.value];
  if (raffle.seed === null || !entry || entry.number === null)
    return { ok: false, code: 'NOT_FOUND', detail: 'The buyer has no drawn number in this raffle.', status: 0 };

  let beacon: RaffleCheck['beacon'] = raffle.beacon ? 'unverified' : 'none';
  const result = (failed: RaffleCheck['failed'], place: number | null = null): Result<RaffleCheck> => ({
    ok: true,
    value: { verdict: failed ? 'wrong' : 'consistent', place, failed, beacon, raffle, entry },
  });
  // Under the id of another sale, the values that this browser has noted would not be found.
  if (raffle.saleId !== saleId) return result('unchanged');
  if (!keepsCommitments(client, raffle)) return result('unchanged');
  if (!(await isHashOf(raffle.seedHash, raffle.seed, sha256))) return result('seed');
  if (!(await isNamedRound(raffle, sha256))) return result('beacon');
  const closings = [raffle.entriesCloseAt, options.entriesCloseAt, notedClosing(client, saleId)];
  if (!isRoundAfter(raffle, [...closings, raffle.closedAt ?? '', entry.enteredAt])) return result('beacon');
  if (isSigned && raffle.beacon?.chain === quicknet.hash) {
    if (!(await isSignedByDrand(raffle.beacon, sha256, isSigned))) return result('beacon');
    beacon = 'verified';
  }
  const list = await readList(client, raffle, entry, { ...options, sha256 });
  if (!list.ok) return list;
  if (!list.value.isPublished) return result('list');
  if (list.value.itemId !== entry.itemId) return result('entry');
  if (list.value.hasFormerEntry) return result('entry');
  return list.value.number === entry.number ? result(null, list.value.place) : result('number');
}

/** Whether the draw used the round that was named at the closing. True without a beacon. */
async function isNamedRound({ beacon, round }: Raffle, sha256: Sha256): Promise<boolean> {
  if (!beacon) return true;
  if (beacon.chain !== round?.chain || beacon.round !== round.round) return false;
  // In another spelling, drand's chain would pass as an unknown one, and escape its checks.
  return /^[0-9a-f]{64}$/.test(beacon.chain) && isHashOf(beacon.randomness, beacon.signature, sha256);
}

/** Whether the round was published after all these times. True without a beacon. */
function isRoundAfter({ beacon, round }: Raffle, times: (string | null | undefined)[]): boolean {
  if (!beacon || !round) return true;
  const { hash, firstRoundAtMs, periodMs } = quicknet;
  const atMs = round.chain === hash ? firstRoundAtMs + (round.round - 1) * periodMs : Date.parse(round.at);
  return times.every((time) => typeof time !== 'string' || atMs > Date.parse(time));
}

/** drand signs the SHA-256 of the round's number. */
async function isSignedByDrand(
  { round, signature }: NonNullable<Raffle['beacon']>,
  sha256: Sha256,
  isSigned: NonNullable<RaffleCheckOptions['isSigned']>,
): Promise<boolean> {
  const message = await sha256(fromHex(round.toString(16).padStart(16, '0')));
  try {
    return isSigned(fromHex(signature), message, fromHex(quicknet.publicKey));
  } catch {
    return false; // The bytes are not a point of the curve.
  }
}

interface ReadList {
  isPublished: boolean;
  /** The item that the list has for the buyer's pseudonym. */
  itemId: string | null;
  /**
   * Whether the list also has another pseudonym that this browser knows as the buyer's. An entry under another spelling of the mail address
   * gets a new pseudonym, but the former one then leaves the list.
   */
  hasFormerEntry: boolean;
  number: number;
  place: number;
}

/** Loads the list page by page. The number is the rank of the buyer's ticket, so counting the smaller tickets is enough. */
async function readList(
  client: Client,
  raffle: Raffle,
  { pseudonym: own, itemId: ownItemId }: RaffleEntry,
  { sha256, onProgress, signal }: RaffleCheckOptions & { sha256: Sha256 },
): Promise<Result<ReadList>> {
  const key = toHex(await sha256(utf8(`${raffle.seed}\n${raffle.digest}\n${raffle.beacon?.randomness ?? ''}`)));
  const ticketOf = async (pseudonym: string): Promise<Uint8Array> => sha256(utf8(`${key}\n${pseudonym}`));
  const ownTicket = await ticketOf(own);
  const noted = await notedPseudonym(client, raffle.saleId);
  const read: ReadList = { isPublished: true, itemId: null, hasFormerEntry: false, number: 1, place: 1 };
  const lines: string[] = [];
  let [count, last] = [0, ''];
  const pages = raffle.pages ?? 0;
  for (let page = 1; page <= pages; page++) {
    const path = `${rafflePath(raffle.saleId)}/list/${page}`;
    const load = () =>
      client.request<Schemas['RaffleList']>(path, { anonymous: true, timeoutMs: pageTimeoutMs, signal });
    const answer = await retry(client, load, { signal });
    if (!answer.ok) return answer;
    const { entries } = answer.value;
    for (const [pseudonym, itemId] of entries) {
      // With a space or a line break in a value, two different lists could have the same text.
      if (pseudonym <= last || /\s/.test(pseudonym + itemId)) read.isPublished = false;
      if (pseudonym === own) read.itemId = itemId;
      else if (pseudonym === noted) read.hasFormerEntry = true;
      last = pseudonym;
    }
    const tickets = await Promise.all(entries.map(([pseudonym]) => ticketOf(pseudonym)));
    const lower = entries.filter((_, at) => isSmaller(tickets[at]!, ownTicket));
    read.number += lower.length;
    read.place += lower.filter(([, itemId]) => itemId === ownItemId).length;
    lines.push(entries.map(([pseudonym, itemId]) => `${pseudonym} ${itemId}\n`).join(''));
    count += entries.length;
    onProgress?.(page / pages);
  }
  if (count !== raffle.entries || toHex(await sha256(utf8(lines.join('')))) !== raffle.digest) read.isPublished = false;
  return { ok: true, value: read };
}

function isSmaller(one: Uint8Array, other: Uint8Array): boolean {
  const at = one.findIndex((byte, index) => byte !== other[index]);
  return (one[at] ?? 0) < (other[at] ?? 0);
}

/** The key is made from the text of a value, so only one way to write its bytes may pass. */
const isHashOf = async (hash: string, hex: string, sha256: Sha256): Promise<boolean> =>
  /^(?:[0-9a-f]{2})+$/.test(hex) && toHex(await sha256(fromHex(hex))) === hash;

const webSha256: Sha256 = async (data) => new Uint8Array(await crypto.subtle.digest('SHA-256', data));
const utf8 = (text: string): Bytes => new TextEncoder().encode(text);
const fromHex = (hex: string): Bytes => Uint8Array.from(hex.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));
const toHex = (bytes: Uint8Array): string => Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
