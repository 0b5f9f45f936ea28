// Raffles that an earlier release has approved. They have no tree and no witness, so a check needs the whole list.
import type { Schemas } from '../../types.js';
import { knownClosings } from './beacon.js';
import type { Inspection } from './inspection.js';
import { readList } from './list.js';
import { checkedTickets, lineOf, type TicketOf } from './tickets.js';

/**
 * Checks seed, round and list.
 * @param after the round must be later than these times too
 */
export async function checkDigestDraw(
  check: Inspection,
  after: readonly string[],
): Promise<{ list: [string, string][]; ticketOf: TicketOf }> {
  const { entriesCloseAt, closedAt, digest } = check.raffle;
  const ticketOf = await checkedTickets(check, [entriesCloseAt, closedAt ?? '', ...knownClosings(check), ...after]);
  const list: [string, string][] = [];
  await readList(check, (pseudonym, itemId) => void list.push([pseudonym, itemId]));
  check.require((await check.hash(list.map((line) => lineOf(...line)).join(''))) === digest, 'list');
  return { list, ticketOf };
}

/**
 * Checks the buyer's number. It is the rank of the ticket, so counting the smaller tickets is enough.
 * @param noted the pseudonym that this browser knows as the buyer's
 * @returns the place among the entries for the same item
 */
export async function checkNumber(
  check: Inspection,
  entry: Schemas['RaffleEntry'],
  noted: string | null,
): Promise<number> {
  const { list, ticketOf } = await checkDigestDraw(check, [entry.enteredAt]);
  const itemOf = (wanted: string | null) => list.find(([pseudonym]) => pseudonym === wanted)?.[1];
  check.require(itemOf(entry.pseudonym) === entry.itemId, 'entry');
  // An entry under another spelling of the mail address gets a new pseudonym, but the former one then leaves the list.
  check.require(noted === entry.pseudonym || itemOf(noted) === undefined, 'entry');
  const own = await ticketOf(entry.pseudonym);
  let number = 1;
  let place = 1;
  for (let at = 0; at < list.length; at += hashesAtOnce) {
    const lines = list.slice(at, at + hashesAtOnce);
    const tickets = await Promise.all(lines.map(([pseudonym]) => ticketOf(pseudonym)));
    const lower = lines.filter((_, index) => tickets[index]! < own);
    number += lower.length;
    place += lower.filter(([, itemId]) => itemId === entry.itemId).length;
    // Lets the page react between two parts.
    if (lines.length === hashesAtOnce) await new Promise((resolve) => setTimeout(resolve));
  }
  check.require(number === entry.number, 'number');
  return place;
}

const hashesAtOnce = 10_000;
