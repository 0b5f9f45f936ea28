import type { Client } from '../client.js';
import type { Raffle, RaffleEntry } from '../types.js';

/** What the platform publishes before the draw and must never change, by its name in the storage. Null: not published yet. */
const commitmentsOf = ({ saleId, seedHash, digest, root, round }: Raffle): [string, string | null][] => [
  [`floodgate raffle ${saleId} seed hash`, seedHash],
  [`floodgate raffle ${saleId} digest`, digest],
  [`floodgate raffle ${saleId} root`, root ?? null],
  roundOf(saleId, round),
];

const roundOf = (saleId: string, round: RaffleEntry['round']): [string, string | null] => [
  `floodgate raffle ${saleId} round`,
  round ? `${round.chain} ${round.round}` : null,
];

const closingName = (saleId: string): string => `floodgate raffle ${saleId} closing`;
const pseudonymName = (saleId: string, account: string | null): string => `floodgate raffle ${saleId} entry ${account}`;
const choiceName = (saleId: string, account: string | null): string => `floodgate raffle ${saleId} choice ${account}`;

function noteFirst({ storage }: Client, values: [string, string | null][]): void {
  for (const [name, value] of values) if (value && storage.getItem(name) === null) storage.setItem(name, value);
}

/** Stores each value when this browser first sees it. The end of the entries, and with it the round, may change until the opening. */
export function noteCommitments(client: Client, raffle: Raffle): void {
  if (raffle.state === 'UPCOMING') noteFirst(client, commitmentsOf({ ...raffle, round: null }));
  else noteFirst(client, [...commitmentsOf(raffle), [closingName(raffle.saleId), raffle.entriesCloseAt]]);
}

/** Whether the raffle still has the values that this browser saw first. */
export const keepsCommitments = ({ storage }: Client, raffle: Raffle): boolean =>
  commitmentsOf(raffle).every(([name, value]) => (storage.getItem(name) ?? value) === value);

/** The end of the entries, as this browser first saw it after the opening. */
export const notedClosing = ({ storage }: Client, saleId: string): string | null =>
  storage.getItem(closingName(saleId));

/**
 * Stores the entry's round, and the buyer's pseudonym and item: those of an entry which this browser has just made, or else the
 * first that it sees.
 */
export function noteEntry(
  client: Client,
  { saleId, account }: { saleId: string; account: string | null },
  { pseudonym, round, itemId, enteredAt }: RaffleEntry,
  how: 'made' | 'seen',
): void {
  const own: [string, string][] = [
    [pseudonymName(saleId, account), pseudonym],
    [choiceName(saleId, account), `${itemId} ${enteredAt}`],
  ];
  if (how === 'made') for (const [name, value] of own) client.storage.setItem(name, value);
  noteFirst(client, [...own, roundOf(saleId, round)]);
}

export const notedPseudonym = async (client: Client, saleId: string): Promise<string | null> =>
  client.storage.getItem(pseudonymName(saleId, await client.account()));

/** The item that this browser knows as the buyer's, and when the buyer chose it. */
export async function notedChoice(
  client: Client,
  saleId: string,
): Promise<Pick<RaffleEntry, 'itemId' | 'enteredAt'> | null> {
  const [itemId, enteredAt] = client.storage.getItem(choiceName(saleId, await client.account()))?.split(' ') ?? [];
  return itemId && enteredAt ? { itemId, enteredAt } : null;
}
