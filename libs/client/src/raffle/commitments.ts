import type { Client } from '../client.js';
import type { Raffle } from '../types.js';

/** What the platform publishes before the draw and must never change, by its name in the storage. Null: not published yet. */
const commitmentsOf = ({ saleId, seedHash, digest, round }: Raffle): [string, string | null][] => [
  [`floodgate raffle ${saleId} seed hash`, seedHash],
  [`floodgate raffle ${saleId} digest`, digest],
  [`floodgate raffle ${saleId} round`, round && `${round.chain} ${round.round}`],
];

/** Stores each value when this browser first sees it. */
export function noteCommitments({ storage }: Client, raffle: Raffle): void {
  for (const [name, value] of commitmentsOf(raffle))
    if (value && storage.getItem(name) === null) storage.setItem(name, value);
}

/** Whether the raffle still has the values that this browser saw first. */
export const keepsCommitments = ({ storage }: Client, raffle: Raffle): boolean =>
  commitmentsOf(raffle).every(([name, value]) => (storage.getItem(name) ?? value) === value);
