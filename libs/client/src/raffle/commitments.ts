import type { Client } from '../client.js';
import type { Raffle, RaffleEntry } from '../types.js';

/** What the platform publishes before the draw and must never change, by its name in the storage. Null: not published yet. */
const commitmentsOf = ({ saleId, seedHash, digest, round }: Raffle): [string, string | null][] => [
  [`floodgate raffle ${saleId} seed hash`, seedHash],
  [`floodgate raffle ${saleId} digest`, digest],
  [`floodgate raffle ${saleId} round`, round && `${round.chain} ${round.round}`],
];

const closingName = (saleId: string): string => `floodgate raffle ${saleId} closing`;
const pseudonymName = (saleId: string, account: string | null): string => `floodgate raffle ${saleId} entry ${account}`;

/** Stores each value when this browser first sees it. The end of the entries may change until the opening. */
export function noteCommitments({ storage }: Client, raffle: Raffle): void {
  const closing = raffle.state === 'UPCOMING' ? null : raffle.entriesCloseAt;
  for (const [name, value] of [...commitmentsOf(raffle), [closingName(raffle.saleId), closing] as const])
    if (value && storage.getItem(name) === null) storage.setItem(name, value);
}

/** Whether the raffle still has the values that this browser saw first. */
export const keepsCommitments = ({ storage }: Client, raffle: Raffle): boolean =>
  commitmentsOf(raffle).every(([name, value]) => (storage.getItem(name) ?? value) === value);

/** The end of the entries, as this browser first saw it after the opening. */
export const notedClosing = ({ storage }: Client, saleId: string): string | null =>
  storage.getItem(closingName(saleId));

/** Stores the buyer's pseudonym: that of an entry which this browser has just made, or else the first one that it sees. */
export function notePseudonym(
  { storage }: Client,
  { saleId, account }: { saleId: string; account: string | null },
  { pseudonym }: RaffleEntry,
  how: 'made' | 'seen',
): void {
  const name = pseudonymName(saleId, account);
  if (how === 'made' || storage.getItem(name) === null) storage.setItem(name, pseudonym);
}

export const notedPseudonym = async (client: Client, saleId: string): Promise<string | null> =>
  client.storage.getItem(pseudonymName(saleId, await client.account()));
