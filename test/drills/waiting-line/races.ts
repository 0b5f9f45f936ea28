import { expect, it } from '@jest/globals';
import { inPostgres, inRedis } from '../../../tools/local-platform/src/infra/in-servers.js';
import { Chance, cumulate } from '../../../tools/scenario/src/plan/random.js';
import { calledAtMs, passedBuyers } from '../../../tools/scenario/src/verdict/overtaking.js';
import { expectStatus, type Api } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import type { Platform } from '../../support/platform.js';
import type { Habit, Waiting, WaitingLineCrowd } from './crowd.js';
import { drawnSale, patiently, setPace, type DrawnSale } from './drawn-sale.js';

interface Race {
  /** The units of each item, and how many of a hundred buyers want it. */
  readonly items: readonly (readonly [quota: number, demand: number])[];
  readonly buyers: number;
  readonly bots: number;
  readonly stays?: boolean;
}

const goneShare = 1 / 3;
const delayMs = [50, 2_500] as const;
const botEveryMs = 100;
/** A gateway holds some requests open, so one connection would slow a bot down. */
const botConnections = 3;

/** Sales with fewer units than buyers. @param started a platform with several lanes, and its gateways */
export function raceTests(started: () => { platform: Platform; gateways: Api[] }): void {
  it('2,000 buyers, of whom a third have gone, and 200 bots buy 100 units in eight sizes within 30 seconds', async () => {
    const items = [3, 6, 12, 21, 25, 18, 10, 5].map((demand) => [demand > 10 ? 13 : 12, demand] as const);
    await playRace(started().gateways, { items, buyers: 2_000, bots: 200 }, async (sale) => {
      await untilSold(sale.crowd, 100);
      expect(await expectNoOvertaking(sale)).toBeLessThanOrEqual(30_000);
    });
  }, 300_000);

  // A lane needs a hundred units of each item, so the sizes have only one.
  it('600 buyers and 30 bots buy 200 units in two lanes', async () => {
    const { platform, gateways } = started();
    await playRace(gateways, { items: [[200, 100]], buyers: 600, bots: 30 }, async (sale) => {
      const { rows } = await inPostgres(platform.run.postgres.url, (sql) =>
        sql.query('SELECT lanes FROM promotion.sale WHERE id = $1', [sale.id]),
      );
      expect(rows).toEqual([{ lanes: 2 }]);
      await untilSold(sale.crowd, 200);
      await expectNoOvertaking(sale);
    });
  }, 300_000);

  it('Redis loses its data in the middle, and winners who cancel then get no second unit', async () => {
    const { platform, gateways } = started();
    const api = gateways[0]!;
    const quota = 40;
    await setPace(api, 5);
    await playRace(gateways, { items: [[quota, 100]], buyers: 200, bots: 10, stays: true }, async (sale) => {
      const { crowd } = sale;
      await untilSold(crowd, 8);
      const cancelling = crowd.winners.slice(0, 4).map((winner) => {
        const [reservationId] = winner.reservationIds;
        return { winner, buyer: api.buyer(winner.accountId), reservationId: reservationId! };
      });
      await inRedis(platform.run.redis.url, (redis) => redis.flushall());
      expect(crowd.winners.length).toBeLessThan(quota);
      for (const { winner, buyer, reservationId } of cancelling) {
        await eventually(async () => expectStatus(202, await buyer.cancel(reservationId, 'cancel')), patiently);
        await crowd.askAgain(winner, botEveryMs);
      }
      await untilSold(crowd, quota + cancelling.length);
      await expectNoOvertaking(sale);
    });
  }, 300_000);
}

async function playRace(gateways: Api[], race: Race, play: (sale: DrawnSale) => Promise<void>): Promise<void> {
  const quotas = race.items.map(([quota]) => quota);
  const sale = await drawnSale(gateways, quotas, (itemIds) => habitsOf(race, itemIds));
  try {
    await sale.crowd.start();
    await play(sale);
    const items = quotas.map((held) => ({ held, available: 0 }));
    await eventually(
      async () => expect(await gateways[0]!.audit(sale.id)).toMatchObject({ verdict: 'clean', items }),
      patiently,
    );
  } finally {
    await sale.close();
  }
}

/** The habits are the same in each run. The draw is not. */
function habitsOf({ items, buyers, bots, stays }: Race, itemIds: readonly string[]): Habit[] {
  const chance = new Chance(1);
  const demand = cumulate(items.map(([, share]) => share));
  return Array.from({ length: buyers + bots }, (_, nth): Habit => {
    const itemId = itemIds[chance.choose(`item ${nth}`, demand)]!;
    if (nth < bots) return { itemId, kind: 'bot', everyMs: botEveryMs, connections: botConnections };
    if (chance.happens(`gone ${nth}`, goneShare)) return { itemId, kind: 'gone' };
    return { itemId, kind: 'person', delayMs: chance.between(`delay ${nth}`, delayMs), stays };
  });
}

const untilSold = ({ buyers }: WaitingLineCrowd, units: number): Promise<void> =>
  eventually(() => {
    const sold = buyers.reduce((sum, { reservationIds }) => sum + reservationIds.size, 0);
    if (sold < units) throw new Error(`${sold} of ${units} units are reserved`);
  }, patiently);

/** Stops the crowd, and judges it by the measured times. @returns the time from the opening to the last reservation */
async function expectNoOvertaking({ crowd, opensAtMs }: DrawnSale): Promise<number> {
  await crowd.stop();
  const { buyers, winners, looks, presses } = crowd;
  const isPerson = ({ habit }: Waiting): boolean => habit.kind === 'person';
  // A bot may lose its own turn, because the gateway answers its early requests last.
  const judged = buyers.filter((buyer) => isPerson(buyer) || buyer.hasUnit);
  const { overtaken, late } = passedBuyers(judged, looks);
  const soldAfterMs = presses.findLast(({ word }) => word === 'ACCEPTED')!.answeredAtMs - opensAtMs;
  const words = Object.entries(Object.groupBy(presses, ({ word }) => word));
  process.stdout.write(
    `${buyers.length} in the line: ${overtaken.length} overtaken, ${late.length} passed because they were late; ` +
      `${winners.length} winners, ${winners.filter((buyer) => !isPerson(buyer)).length} of them bots; ` +
      `sold out after ${soldAfterMs} ms; ${words.map(([word, all]) => `${all!.length} ${word}`).join(', ')}\n`,
  );
  const storyOf = (buyer: Waiting): string => {
    const calledMs = calledAtMs(looks, buyer.number) - opensAtMs;
    const attempts = presses
      .filter((press) => press.buyer === buyer)
      .map(({ word, sentAtMs, answeredAtMs }) => `${sentAtMs - opensAtMs} to ${answeredAtMs - opensAtMs} ${word}`);
    return `number ${buyer.number} for ${buyer.itemId}, called at ${calledMs} ms: ${attempts.slice(-4).join(', ')}`;
  };
  expect(overtaken.map(storyOf)).toEqual([]);
  expect(winners.filter(({ reservationIds }) => reservationIds.size > 1).map(storyOf)).toEqual([]);
  // On a machine that made most buyers late, the test would say nothing.
  expect(late.length).toBeLessThan(winners.length / 2);
  return soldAfterMs;
}
