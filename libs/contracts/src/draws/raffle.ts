import { createHash, hash } from 'node:crypto';
import { letterCaseKey, personKey, type CountingSale } from '../people/person.js';

/** The most entries that one raffle takes. */
export const raffleEntriesMax = 1_000_000;

/** Entries on one page of the published list. */
export const rafflePageSize = 10_000;

/** An entry as the published list has it. */
export interface ListedRaffleEntry {
  pseudonym: string;
  itemId: string;
}

/** The key under which a raffle stores the one entry of a person. Raffles of earlier releases also drop a `+tag`, but keep Gmail's dots. */
export const raffleEntryKey = ({ personRule }: CountingSale, accountId: string): string =>
  personRule === 'mailbox' ? personKey(accountId) : letterCaseKey(accountId).replace(/^([^+@]+)\+[^@]*@/, '$1@');

/** The line of an entry in the list. */
export const raffleLine = ({ pseudonym, itemId }: ListedRaffleEntry): string => `${pseudonym} ${itemId}\n`;

/**
 * SHA-256 of the list, hex. It is part of the draw's key, so no entry and no choice can change after the closing.
 * @param sorted all entries, sorted by pseudonym
 */
export function raffleDigest(sorted: Iterable<ListedRaffleEntry>): string {
  const digest = createHash('sha256');
  for (const entry of sorted) digest.update(raffleLine(entry));
  return digest.digest('hex');
}

/**
 * The ticket of an entry, hex. tools/verify.mjs computes the same from an export.
 * @param key the `drawKey` of the raffle
 */
export const raffleTicket = (key: string, pseudonym: string): string => hash('sha256', `${key}\n${pseudonym}`, 'hex');

/** The number of each pseudonym: the rank of its ticket, from 1, smallest first. */
export function raffleNumbers(key: string, pseudonyms: Iterable<string>): Map<string, number> {
  const tickets = Array.from(pseudonyms, (pseudonym) => ({ pseudonym, ticket: raffleTicket(key, pseudonym) }));
  tickets.sort((one, other) => (one.ticket < other.ticket ? -1 : 1));
  return new Map(tickets.map(({ pseudonym }, index) => [pseudonym, index + 1]));
}
