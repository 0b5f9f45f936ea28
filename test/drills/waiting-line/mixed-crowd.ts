import { expect } from '@jest/globals';
import { Chance } from '../../../tools/scenario/src/plan/random.js';
import { calledAtMs, passedBuyers } from '../../../tools/scenario/src/verdict/overtaking.js';
import { expectStatus, type Api } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import type { Habit, Waiting } from './crowd.js';
import { drawnSale, patiently, setPace, type DrawnSale } from './drawn-sale.js';

const quotas = [10, 10, 10];
const people = 240;
const bots = 15;
const entriesPerItem = 5;
const goneShare = 1 / 3;
const delayMs = [50, 2_000] as const;
/** Slow enough that the counter passes the winners in several steps. */
const callsPerSecond = 30;

/**
 * Entry-token clients compete with bots, and with entries that come after the draw. Both are ready long before a person answers the
 * call, but neither may get a unit that a better number wants.
 */
export async function expectMixedCrowdInOrder(gateways: Api[]): Promise<void> {
  const api = gateways[0]!;
  await setPace(api, callsPerSecond);
  const sale = await drawnSale(gateways, quotas, habitsOf);
  try {
    await sale.crowd.start();
    for (const itemId of sale.itemIds)
      for (let nth = 0; nth < entriesPerItem; nth++) {
        const request = { token: api.buyer().token, body: { items: [{ itemId, quantity: 1 }] } };
        expectStatus(200, await api.call('PUT', `/v1/sales/${sale.id}/queue-entry`, request));
      }
    const items = quotas.map((held) => ({ held, available: 0 }));
    await eventually(
      async () => expect(await api.audit(sale.id)).toMatchObject({ verdict: 'clean', items }),
      patiently,
    );
    await sale.crowd.stop();
    expectNoOvertaking(sale);
  } finally {
    await sale.close();
  }
}

/** The habits are the same in each run, but the draw is not. */
function habitsOf(itemIds: readonly string[]): Habit[] {
  const chance = new Chance(1);
  return Array.from({ length: people + bots }, (_, nth): Habit => {
    const itemId = itemIds[nth % itemIds.length]!;
    if (nth < bots) return { itemId, kind: 'bot', everyMs: 100, connections: 3 };
    if (chance.happens(`gone ${nth}`, goneShare)) return { itemId, kind: 'gone' };
    return { itemId, kind: 'person', delayMs: chance.between(`delay ${nth}`, delayMs) };
  });
}

function expectNoOvertaking({ crowd, opensAtMs }: DrawnSale): void {
  const { buyers, winners, looks, presses } = crowd;
  // A bot may miss its own turn, because its early requests use up its rate limit.
  const judged = buyers.filter(({ habit, hasUnit }) => habit.kind === 'person' || hasUnit);
  const { overtaken, late } = passedBuyers(judged, looks);
  const storyOf = (buyer: Waiting): string => {
    const calledMs = calledAtMs(looks, buyer.number) - opensAtMs;
    const attempts = presses
      .filter((press) => press.buyer === buyer)
      .map(({ word, sentAtMs, answeredAtMs }) => `${sentAtMs - opensAtMs} to ${answeredAtMs - opensAtMs} ${word}`);
    return `number ${buyer.number} for ${buyer.itemId}, called at ${calledMs} ms: ${attempts.slice(-4).join(', ')}`;
  };
  expect(overtaken.map(storyOf)).toEqual([]);
  // Nobody has two units, and the entries at the back have none.
  expect(winners.length).toBe(quotas.reduce((sum, quota) => sum + quota));
  // On a machine that made most buyers late, the test would say nothing.
  expect(late.length).toBeLessThan(winners.length / 2);
}
