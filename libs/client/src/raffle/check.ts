import type { Client } from '../client.js';
import type { Result } from '../http/refusal.js';
import { retry } from '../http/retry.js';
import type { RaffleEntry, Schemas } from '../types.js';
import { notedChoice, notedPseudonym } from './commitments.js';
import { getRaffle, getRaffleEntry, plannedRound } from './raffle.js';
import { checkNumber } from './steps/digest-draw.js';
import { Inspection } from './steps/inspection.js';
import { pseudonymOf } from './steps/person.js';
import { checkedTickets, isListed, lineOf, winnersOwed, winningTickets } from './steps/tickets.js';
import { checkWitness } from './steps/witness.js';
import type { RaffleCheck, RaffleCheckOptions } from './verdict.js';

/**
 * Checks the buyer's result. It loads the buyer's line and the winners of the item; only in a raffle of an earlier release, the whole list.
 * A refusal means that nothing was checked; it is `NOT_FOUND` before the draw, and without an entry.
 */
export async function checkRaffleResult(
  client: Client,
  saleId: string,
  options: RaffleCheckOptions = {},
): Promise<Result<RaffleCheck>> {
  const [published, own] = await Promise.all([
    retry(client, () => getRaffle(client, saleId)),
    retry(client, () => getRaffleEntry(client, saleId)),
  ]);
  if (!published.ok) return published;
  if (!own.ok) return own;
  const raffle = published.value;
  const entry = own.value;
  if (raffle.drawnAt === null || !entry || entry.number === null)
    return { ok: false, code: 'NOT_FOUND', detail: 'The buyer has no drawn number in this raffle.', status: 0 };

  const check: Inspection = new Inspection(client, raffle, options);
  const found: Pick<RaffleCheck, 'entry' | 'place' | 'item' | 'earlierItemId'> = { entry, place: null, item: null };
  const result = await check.run(saleId, async () => {
    if (raffle.format === 2) Object.assign(found, await checkTicket(check, entry));
    else found.place = await checkNumber(check, entry, await notedPseudonym(client, saleId));
    Object.assign(found, await checkChoice(check, entry));
  });
  return result.ok ? { ok: true, value: { ...result.value, ...found } } : result;
}

async function checkTicket(check: Inspection, entry: RaffleEntry): Promise<Pick<RaffleCheck, 'entry' | 'item'>> {
  const { itemId } = entry;
  check.require(entry.round?.round === plannedRound(check.raffle)?.round, 'unchanged');
  const ticketOf = await checkedTickets(check, [entry.enteredAt]);
  const units = (await checkWitness(check)).get(itemId);
  await checkOwnLine(check, entry);
  const own = await ticketOf(entry.pseudonym);
  check.require(units !== undefined, 'stamp');
  const winners = await winningTickets(check, itemId, ticketOf, check.options.onProgress);
  const lowerWinners = winners.filter((ticket) => ticket < own).length;
  check.require((entry.number ?? 0) > lowerWinners, 'number');

  // The entry is read after the winners, so that a win in between does not look like a fault.
  const { state, outReason, reservationId } = await check.load<RaffleEntry>('/entry', { anonymous: false });
  const isReached = lowerWinners < winners.length;
  const hasWon = state === 'WON' && winners.includes(own);
  check.require(!isReached || hasWon || state === 'OUT', 'passed-over');
  const hasLost = state !== 'WON' && !isReached && lowerWinners >= winnersOwed(check, itemId, units);
  if (hasWon || hasLost) check.missing.delete('result');
  return { entry: { ...entry, state, outReason, reservationId }, item: { units, lowerWinners } };
}

/** Compares the entry's item with the one that this browser knows. Only the buyer can tell who has made a later change. */
async function checkChoice(check: Inspection, entry: RaffleEntry): Promise<Pick<RaffleCheck, 'earlierItemId'>> {
  const noted = await notedChoice(check.client, check.raffle.saleId);
  if (!noted || noted.itemId === entry.itemId) return {};
  check.require(Date.parse(entry.enteredAt) > Date.parse(noted.enteredAt), 'entry');
  check.missing.add('result');
  return { earlierItemId: noted.itemId };
}

/** Computes the buyer's line from the account that is logged in, and finds it in the list. */
async function checkOwnLine(check: Inspection, { salt = '', pseudonym, itemId }: RaffleEntry): Promise<void> {
  const { client, raffle, hash } = check;
  const account = await client.account();
  if (account === null) throw new TypeError('The token of the buyer has no claim `sub`.');
  check.require(pseudonym === (await pseudonymOf(hash, raffle.saleId, salt, account)), 'entry');
  check.require(pseudonym === ((await notedPseudonym(client, raffle.saleId)) ?? pseudonym), 'entry');
  const line = lineOf(pseudonym, itemId);
  const place = await check.load<Schemas['RaffleLine']>('/entry/path', { anonymous: false });
  check.require(await isListed(check, line, place), 'entry');
}
