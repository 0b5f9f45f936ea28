/**
 * @seconds 310
 */
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { Api, type Buyer } from '../support/api.js';
import { BrokerCluster, wholeWithinMs } from '../support/servers/broker-cluster.js';
import { eventually } from '../support/eventually.js';
import { startPlatform, type Platform } from '../support/platform.js';

const timeoutMs = 90_000;
jest.setTimeout(wholeWithinMs + 2 * timeoutMs);
const quota = 60;
const buyers = 90;
/**
 * Each fault is for another node, counted from the one that was killed first. After a fault its node leads no queue, so a
 * second fault there would test less. The partition comes last, because RabbitMQ 3 doesn't always recover from it by itself.
 */
const silences = [
  ['is frozen', 1, 'freeze', 'restart'],
  ['is cut off from the other nodes, but not from its clients', 2, 'part', 'join'],
] as const;

describe('promise: a sale on three brokers continues as long as two of them run', () => {
  const dir = mkdtempSync(path.join(tmpdir(), 'floodgate-brokers-'));
  let brokers: BrokerCluster;
  let platform: Platform;
  let api: Api;
  let first: number;
  const nodeAfter = (steps: number): number => (first + steps) % 3;
  beforeAll(async () => {
    brokers = await BrokerCluster.start(dir);
    // Without the HTTP fallback, which would hide a cluster that does not recover.
    const env = { AMQP_URL: brokers.address.url, FALLBACK_URLS: '' };
    platform = await startPlatform({
      serviceEnv: async () => ({
        gateway: env,
        promotion: env,
        seckill: env,
        order: env,
        fulfilment: env,
        notification: env,
      }),
    });
    api = new Api(platform.run);
  });
  afterAll(async () => {
    await platform?.stop();
    await brokers?.stop();
    rmSync(dir, { recursive: true, force: true });
  });

  /**
   * Sells out a sale. Each buyer repeats the request with one key until the response is definite. `event` disturbs the
   * brokers meanwhile.
   */
  async function expectSoldThrough(event: () => unknown): Promise<void> {
    const sale = await api.armedSale([{ quota }]);
    const items = [{ itemId: sale.items[0]!.id, quantity: 1 }];
    const crowd = await Promise.all(
      Array.from({ length: buyers }, async () => {
        const buyer = api.buyer();
        return { buyer, entryToken: await buyer.entryToken(sale.id) };
      }),
    );
    const request = ({ buyer, entryToken }: { buyer: Buyer; entryToken: string }) =>
      eventually(
        async () => {
          const response = await buyer.reserve(sale.id, items, { key: 'k', entryToken });
          expect([202, 409]).toContain(response.status);
          return { buyer, ...response };
        },
        { timeoutMs },
      );
    const early = await Promise.all(crowd.slice(0, quota / 3).map(request));
    const happens = event();
    const late = await Promise.all(crowd.slice(quota / 3).map(request));
    await happens;

    const won = [...early, ...late].filter(({ status }) => status === 202);
    expect(new Set(won.map(({ body }) => body.reservationId)).size).toBe(quota);
    for (const { buyer, body } of won) await buyer.until(body.reservationId, ['ORDERED'], timeoutMs);
    await eventually(
      async () => {
        expect(await api.audit(sale.id)).toMatchObject({
          verdict: 'clean',
          items: [{ held: quota, available: 0, redisAvailable: 0 }],
        });
      },
      { timeoutMs },
    );
  }

  async function leaderOfReservations(): Promise<number> {
    const listed = await brokers.control(0, 'list_queues', 'name', 'leader', '--formatter', 'json');
    const queues = JSON.parse(listed) as { name: string; leader: string }[];
    const { leader } = queues.find(({ name }) => name === `${platform.namespace}.order.place-order`)!;
    return Number(/^broker-(\d)@/.exec(leader)![1]);
  }

  it('continues to sell when the broker that leads the queue of reservations is killed, and loses no accepted buyer', async () => {
    first = await leaderOfReservations();
    await expectSoldThrough(() => brokers.kill(first));
  });

  it('promises nothing while one broker of three is left, and resumes by itself with the second', async () => {
    const sale = await api.armedSale([{ quota: 1 }]);
    const items = [{ itemId: sale.items[0]!.id, quantity: 1 }];
    const buyer = api.buyer();
    const entryToken = await buyer.entryToken(sale.id);
    await brokers.kill(nodeAfter(1));
    const response = await buyer.reserve(sale.id, items, { key: 'k', entryToken });
    expect(response).toMatchObject({
      status: 503,
      body: { code: expect.stringMatching(/^(?:UNAVAILABLE|OUTCOME_UNKNOWN)$/) },
    });
    await brokers.revive(nodeAfter(1));
    await eventually(
      async () => {
        expect((await buyer.reserve(sale.id, items, { key: 'k', entryToken })).status).toBe(202);
      },
      { timeoutMs },
    );
    await brokers.revive(first);
  });

  it.each(silences)('sells on when a broker %s', async (_fault, steps, begin, end) => {
    const node = nodeAfter(steps);
    const others = [0, 1, 2].filter((other) => other !== node).map((other) => `broker-${other}@localhost`);
    await brokers.untilWhole();
    try {
      await expectSoldThrough(() => brokers[begin](node));
      await eventually(async () => expect(await brokers.heardBy(first)).toEqual(others), { timeoutMs });
    } finally {
      await brokers[end](node);
    }
  });
});
