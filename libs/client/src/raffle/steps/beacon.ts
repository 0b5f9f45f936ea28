import { notedClosing } from '../commitments.js';
import type { BeaconChain } from '../verdict.js';
import { fromHex, is32Bytes, isHashOf } from './bytes.js';
import type { Inspection } from './inspection.js';

/** The chain of drand whose key is known here, and not taken from the platform. */
export const quicknet: BeaconChain = {
  hash: '52db9ba70e0cc0f6eaf7803dd07447a1f5477735fd3f661792ba94600c84e971',
  public_key:
    '83cf0f2896adee7eb8b5f01fcad3912212c437e0073e911fb90022d3e760183c8c4b450b6a0a6c3ac6a5776a2d1064510d1fec758c921cc22b0e17e63aaf4bcb5ed66304de9cf809bd274ca73bab4af5a6e9c76a4bc09e76eae8991ef5ece45a',
  genesis_time: 1_692_803_367,
  period: 3,
};

/** The highest `RAFFLE_ROUND_DELAY_SECONDS`. With any delay, a platform could draw again for days, until it likes the result. */
const delaySecondsMax = 3_600;

const knownChain = ({ raffle, options }: Inspection): BeaconChain | undefined =>
  [quicknet, ...(options.chains ?? [])].find(({ hash }) => hash === raffle.round?.chain);

/** When the raffle's round was published. Only for an unknown chain, which proves nothing, the platform is believed. */
export function roundAtMs(check: Inspection): number {
  const chain = knownChain(check);
  const { round } = check.raffle;
  if (!round) return Infinity;
  return chain ? (chain.genesis_time + (round.round - 1) * chain.period) * 1_000 : Date.parse(round.at);
}

/** The ends of the entries that the caller and this browser know. */
export const knownClosings = ({ client, raffle, options }: Inspection): string[] =>
  [options.entriesCloseAt, notedClosing(client, raffle.saleId)].filter((time) => typeof time === 'string');

/** Requires the one round that the sale's terms allow: the first at or after the closing plus the delay. */
export function checkRoundOfTerms(check: Inspection): void {
  const { entriesCloseAt, roundDelaySeconds = NaN, round } = check.raffle;
  const closingMs = Date.parse(entriesCloseAt);
  check.require(!knownClosings(check).some((time) => Date.parse(time) !== closingMs), 'beacon');
  check.require(Number.isInteger(roundDelaySeconds) && roundDelaySeconds >= 0, 'beacon');
  check.require(roundDelaySeconds <= delaySecondsMax, 'beacon');
  const chain = knownChain(check);
  if (!chain) return;
  const sinceGenesisMs = closingMs + (roundDelaySeconds - chain.genesis_time) * 1_000;
  check.require(round?.round === Math.max(1, Math.ceil(sinceGenesisMs / (chain.period * 1_000)) + 1), 'beacon');
}

/** Requires that a draw with a beacon used the named round, and that this was published after all these times. */
export async function checkBeacon(check: Inspection, after: readonly string[]): Promise<void> {
  const { beacon, round } = check.raffle;
  if (!beacon) return;
  check.require(beacon.chain === round?.chain && beacon.round === round.round, 'beacon');
  // In another spelling, drand's chain would pass as an unknown one, and escape its checks.
  check.require(is32Bytes(beacon.chain), 'beacon');
  check.require(await isHashOf(check.hash, beacon.randomness, beacon.signature), 'beacon');
  const isLater = after.every((time) => roundAtMs(check) > Date.parse(time));
  check.require(isLater, 'beacon');
  const chain = knownChain(check);
  const { isSigned } = check.options;
  if (!chain || !isSigned) return;
  // drand signs the SHA-256 of the round's number.
  const message = fromHex(await check.hash(fromHex(beacon.round.toString(16).padStart(16, '0'))));
  const isValid = (): boolean => {
    try {
      return isSigned(fromHex(beacon.signature), message, fromHex(chain.public_key));
    } catch {
      return false; // The bytes are not a point of the curve.
    }
  };
  check.require(isValid(), 'beacon');
  check.missing.delete('beacon');
}
