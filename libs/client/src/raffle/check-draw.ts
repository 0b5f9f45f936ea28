import type { Client } from '../client.js';
import type { Result } from '../http/refusal.js';
import { pause, retry } from '../http/retry.js';
import type { Schemas } from '../types.js';
import { getRaffle } from './raffle.js';
import { checkDigestDraw } from './steps/digest-draw.js';
import { Inspection } from './steps/inspection.js';
import { readList } from './steps/list.js';
import { GrowingTree } from './steps/merkle.js';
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
    else await checkDigestDraw(check, []).then(() => countOut(check));
  });
  return result.ok ? { ok: true, value: { ...result.value, passedOver } } : result;
}

/** @returns how many entries were passed over */
async function checkWinners(check: Inspection): Promise<number> {
  const ticketOf = await checkedTickets(check, []);
  const items = new Map<string, { winners: Set<string>; last: string; owed: number }>();
  for (const [itemId, units] of await checkWitness(check)) {
    const hasWinners = check.raffle.items.some((item) => item.itemId === itemId && item.lastNumber !== null);
    const tickets = hasWinners ? await winningTickets(check, itemId, ticketOf) : [];
    const owed = winnersOwed(check, itemId, units) - tickets.length;
    items.set(itemId, { winners: new Set(tickets), last: tickets.at(-1) ?? '', owed });
  }

  const tree = new GrowingTree(check.hash);
  const lines: string[] = [];
  let passedOver = 0;
  let unserved = 0;
  await readList(check, async (pseudonym, itemId) => {
    const line = lineOf(pseudonym, itemId);
    const item = items.get(itemId);
    check.require(item, 'list');
    await tree.add(line);
    lines.push(line);
    const ticket = await ticketOf(pseudonym);
    if (ticket > item.last) unserved += item.owed-- > 0 ? 1 : 0;
    else if (!item.winners.has(ticket)) passedOver++;
  });
  check.require((await tree.root()) === check.raffle.root, 'list');
  check.require((await check.hash(lines.join(''))) === check.raffle.digest, 'list');

  let out = await countOut(check);
  if (passedOver > out && check.raffle.state !== 'OVER') {
    await pause(cachedMs, check.options.signal);
    out = await countOut(check);
  }
  check.require(passedOver <= out, 'passed-over');
  if (passedOver + unserved <= out) check.missing.delete('result');
  return passedOver;
}

/** Loads the counts of the steering. @returns the entries that are out of the raffle, as the platform says */
async function countOut(check: Inspection): Promise<number> {
  const { steering } = await check.load<Schemas['RaffleProof']>('/proof');
  check.steering = steering;
  return steering.blocked + steering.erased + steering.withdrawn;
}
