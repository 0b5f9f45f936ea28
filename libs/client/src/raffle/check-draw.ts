import type { Client } from '../client.js';
import type { Result } from '../http/refusal.js';
import { pause, retry } from '../http/retry.js';
import { getRaffle } from './raffle.js';
import { checkDigestDraw } from './steps/digest-draw.js';
import { Inspection } from './steps/inspection.js';
import { readList } from './steps/list.js';
import { GrowingTree } from './steps/merkle.js';
import { areOut, entriesOut, loadProof } from './steps/steering.js';
import { checkedTickets, lineOf, winnersOwed, winningTickets } from './steps/tickets.js';
import { checkWitness } from './steps/witness.js';
import type { RaffleCheckOptions, RaffleDrawCheck } from './verdict.js';

/** The gateway, a proxy and the browser may each keep the counts for a second. */
const cachedMs = 3_000;

/**
 * Checks a whole draw from its public values, without a login. It loads the whole list: about 10 MB for 100,000 entries. A refusal means
 * that nothing was checked; it is `NOT_FOUND` before the draw.
 */
export async function checkRaffleDraw(
  client: Client,
  saleId: string,
  options: RaffleCheckOptions = {},
): Promise<Result<RaffleDrawCheck>> {
  const published = await retry(client, () => getRaffle(client, saleId));
  if (!published.ok) return published;
  const raffle = published.value;
  if (raffle.drawnAt === null) return { ok: false, code: 'NOT_FOUND', detail: 'The raffle is not drawn.', status: 0 };

  const check: Inspection = new Inspection(client, raffle, options);
  let passedOver: number | null = null;
  const result = await check.run(saleId, async () => {
    if (raffle.format === 2) passedOver = await checkWinners(check);
    else await checkDigestDraw(check, []).then(() => loadProof(check));
  });
  return result.ok ? { ok: true, value: { ...result.value, passedOver } } : result;
}

/** Who got the units of an item, and who did not. */
interface ItemResult {
  itemId: string;
  /** The winners' tickets, and the highest of them. */
  winners: Set<string>;
  last: string;
  hasUnitsLeft: boolean;
  /** The entries without a unit whose tickets are lower than `last`, and higher. */
  passedOver: number;
  behind: number;
}

/** @returns how many entries were passed over */
async function checkWinners(check: Inspection): Promise<number> {
  const ticketOf = await checkedTickets(check, []);
  const items = new Map<string, ItemResult>();
  for (const [itemId, units] of await checkWitness(check)) {
    const hasWinners = check.raffle.items.some((item) => item.itemId === itemId && item.lastNumber !== null);
    const tickets = hasWinners ? await winningTickets(check, itemId, ticketOf) : [];
    const hasUnitsLeft = tickets.length < winnersOwed(check, itemId, units);
    const last = tickets.at(-1) ?? '';
    items.set(itemId, { itemId, winners: new Set(tickets), last, hasUnitsLeft, passedOver: 0, behind: 0 });
  }

  const tree = new GrowingTree(check.hash);
  const lines: string[] = [];
  await readList(check, async (pseudonym, itemId) => {
    const line = lineOf(pseudonym, itemId);
    const item = items.get(itemId);
    check.require(item, 'list');
    await tree.add(line);
    lines.push(line);
    const ticket = await ticketOf(pseudonym);
    if (ticket > item.last) item.behind++;
    else if (!item.winners.has(ticket)) item.passedOver++;
  });
  check.require((await tree.root()) === check.raffle.root, 'list');
  check.require((await check.hash(lines.join(''))) === check.raffle.digest, 'list');
  return checkLosers(check, [...items.values()]);
}

/** Compares the entries that should have got a unit with those that the platform counts as out. Returns how many were passed over. */
async function checkLosers(check: Inspection, items: readonly ItemResult[]): Promise<number> {
  const skipped = items.map(({ itemId, passedOver }) => ({ itemId, entries: passedOver }));
  let proof = await loadProof(check);
  if (!areOut(proof, skipped) && check.raffle.state !== 'OVER') {
    await pause(cachedMs, check.options.signal);
    proof = await loadProof(check);
  }
  check.require(areOut(proof, skipped), 'passed-over');
  const losers = items.reduce((sum, { passedOver, behind }) => sum + passedOver + behind, 0);
  check.require(entriesOut(proof.steering) <= losers, 'list');

  // A unit may be left only if no entry waits for it.
  const unserved = items.map(({ itemId, passedOver, behind, hasUnitsLeft }) => ({
    itemId,
    entries: passedOver + (hasUnitsLeft ? behind : 0),
  }));
  if (areOut(proof, unserved)) check.missing.delete('result');
  return skipped.reduce((sum, { entries }) => sum + entries, 0);
}
