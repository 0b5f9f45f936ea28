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
// Each fault is for another node: after a fault its node leads no queue, so a second fault there would test less.
const silences = [
  ['is frozen', 2, 'freeze', 'restart'],
  ['is cut off from the other nodes, but not from its clients', 1, 'part', 'join'],
] as const;

describe('promise: a sale on three brokers continues as long as two of them run', () => {
  const dir = mkdtempSync(path.join(tmpdir(), 'floodgate-brokers-'));
  let brokers: BrokerCluster;
  let platform: Platform;
  let api: Api;
  beforeAll(async () => {
    brokers = await BrokerCluster.start(dir);
    // Without the way by HTTP, which would hide a cluster that does not recover.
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

  it.each([0, 1, 2])('continues to sell when broker %i is killed, and loses no accepted buyer', async (node) => {
    await expectSoldThrough(() => brokers.kill(node));
    await brokers.revive(node);
    await brokers.untilWhole();
  });

  it('promises nothing while one broker of three is left, and resumes by itself with the second', async () => {
    const sale = await api.armedSale([{ quota: 1 }]);
    const items = [{ itemId: sale.items[0]!.id, quantity: 1 }];
    const buyer = api.buyer();
    const entryToken = await buyer.entryToken(sale.id);
    await Promise.all([brokers.kill(0), brokers.kill(1)]);
    const response = await buyer.reserve(sale.id, items, { key: 'k', entryToken });
    expect(response).toMatchObject({
      status: 503,
      body: { code: expect.stringMatching(/^(?:UNAVAILABLE|OUTCOME_UNKNOWN)$/) },
    });
    await brokers.revive(1);
    await eventually(
      async () => {
        expect((await buyer.reserve(sale.id, items, { key: 'k', entryToken })).status).toBe(202);
      },
      { timeoutMs },
    );
    await brokers.revive(0);
    await expectSoldThrough(() => undefined);
  });

  it.each(silences)('sells on when a broker %s', async (_fault, node, begin, end) => {
    await brokers.untilWhole();
    try {
      await expectSoldThrough(() => brokers[begin](node));
      await eventually(
        async () => expect(await brokers.heardBy(0)).toEqual(['broker-0@localhost', `broker-${3 - node}@localhost`]),
        { timeoutMs },
      );
    } finally {
      await brokers[end](node);
    }
  });
});
