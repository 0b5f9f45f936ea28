// What the check of a buyer and that of a whole draw have in common.
import type { Schemas } from '../../types.js';
import { checkBeacon, checkRoundOfTerms } from './beacon.js';
import { isHashOf } from './bytes.js';
import type { Inspection } from './inspection.js';
import { rootOfPath } from './merkle.js';

export const lineOf = (pseudonym: string, itemId: string): string => `${pseudonym} ${itemId}\n`;

/** The ticket of a pseudonym. The smaller one wins. */
export type TicketOf = (pseudonym: string) => Promise<string>;

/**
 * Requires that the draw has used the promised seed, and a round that was published after all these times.
 * The caller must show that the digest was fixed before that round.
 */
export async function checkedTickets(check: Inspection, after: readonly string[]): Promise<TicketOf> {
  const { format, seedHash, seed, digest, beacon } = check.raffle;
  check.require(await isHashOf(check.hash, seedHash, seed), 'seed');
  if (format === 2) checkRoundOfTerms(check);
  await checkBeacon(check, after);
  const key = await check.hash(`${seed}\n${digest}\n${beacon?.randomness ?? ''}`);
  return (pseudonym) => check.hash(`${key}\n${pseudonym}`);
}

export async function isListed(check: Inspection, line: string, place: Schemas['RaffleLine']): Promise<boolean> {
  const root = await rootOfPath(check.hash, line, place, check.raffle.entries);
  return root !== null && root === check.raffle.root;
}

/** The tickets of all entries that ever got a unit of the item, lowest first. Each is in the list, for this item. */
export async function winningTickets(
  check: Inspection,
  itemId: string,
  ticketOf: TicketOf,
  onProgress?: (share: number) => void,
): Promise<string[]> {
  const tickets: string[] = [];
  for (let page = 1, pages = 1; page <= pages; page++) {
    const response = await check.load<Schemas['RaffleWinners']>(`/items/${encodeURIComponent(itemId)}/winners/${page}`);
    for (const winner of response.winners) {
      const line = lineOf(winner.pseudonym, itemId);
      check.require(await isListed(check, line, winner), 'winners');
      const ticket = await ticketOf(winner.pseudonym);
      check.require(ticket > (tickets.at(-1) ?? ''), 'winners');
      tickets.push(ticket);
    }
    pages = response.winners.length > 0 ? response.pages : page;
    onProgress?.(page / pages);
  }
  return tickets;
}

/** How many winners an item needs before a loss is accounted for. A stamp for fewer units than buyers are shown excuses nothing. */
export function winnersOwed({ raffle }: Inspection, itemId: string, stampedUnits: number): number {
  const shown = raffle.items.find((item) => item.itemId === itemId)?.units ?? 0;
  return Math.max(stampedUnits, shown, 1);
}
