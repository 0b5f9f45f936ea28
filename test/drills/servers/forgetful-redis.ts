import { beforeAll, expect, it } from '@jest/globals';
import { connect } from 'amqplib';
import pg from 'pg';
import type { PrivateRedis } from '../../../apps/seckill/src/support/private-redis.js';
import { Api, expectStatus } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import type { Platform } from '../../support/platform.js';
import { attemptOf, expectClean, patiently, reach, expectSellsOutThrough, untilResponse } from './troubled-sale.js';

/** A platform whose Redis has neither an append-only file nor snapshots. */
export interface ForgetfulPlatform {
  readonly platform: Platform;
  readonly redis: PrivateRedis;
  /** The database of its order service. */
  readonly ordersUrl: string;
}

/** Runs `work` while Postgres can create no order. */
async function withoutOrders<T>(ordersUrl: string, work: () => Promise<T>): Promise<T> {
  const client = new pg.Client({ connectionString: ordersUrl });
  await client.connect();
  try {
    await client.query('BEGIN; LOCK TABLE orders.orders IN SHARE MODE');
    return await work();
  } finally {
    await client.end();
  }
}

/** Deletes the one waiting reservation from the broker. It is back in its queue only when its consumer has died. */
async function loseMessage(platform: Platform): Promise<void> {
  const connection = await connect(platform.run.rabbitmq.url);
  try {
    const channel = await connection.createChannel();
    process.kill(platform.run.services.find(({ name }) => name === 'order')!.pid, 'SIGKILL');
    await eventually(async () => {
      expect(await channel.purgeQueue(`${platform.namespace}.order.place-order`)).toEqual({ messageCount: 1 });
    });
  } finally {
    await connection.close();
  }
}

export function forgetfulRedisTests(started: () => ForgetfulPlatform): void {
  let platform: Platform;
  let redis: PrivateRedis;
  let ordersUrl: string;
  let api: Api;
  beforeAll(() => {
    ({ platform, redis, ordersUrl } = started());
    api = new Api(platform.run);
  });

  it('loses and oversells nothing although Redis restarts twice in the sale', async () => {
    await expectSellsOutThrough(platform, [() => redis.restart(), () => redis.restart()], ordersUrl);
  });

  it('a buyer whose reservation only the broker knows gets the order, and the unit is not offered again', async () => {
    const sale = await api.armedSale([{ quota: 1 }]);
    const first = api.buyer();
    const second = api.buyer();
    const attempt = await attemptOf(first, sale);
    const laterAttempt = await attemptOf(second, sale);
    const { reservationId, later } = await withoutOrders(ordersUrl, async () => {
      const { reservationId } = expectStatus(202, await attempt());
      await redis.restart();
      expect((await first.reservation(reservationId)).body.code).toBe('UNAVAILABLE');
      return { reservationId, later: laterAttempt() };
    });
    await reach(first, reservationId, 'ORDERED');
    expect((await later).body.code).toBe('SOLD_OUT');
    await expectClean(api, sale, { held: 1, available: 0, redisAvailable: 0 });
  });

  it('if the broker loses the message too, the buyer is told, and can buy again', async () => {
    const sale = await api.armedSale([{ quota: 1 }]);
    const buyer = api.buyer();
    const attempt = await attemptOf(buyer, sale);
    const { reservationId, stream } = await withoutOrders(ordersUrl, async () => {
      const { reservationId } = expectStatus(202, await attempt());
      const response = await fetch(new URL(`/v1/reservations/${reservationId}/events`, platform.run.gatewayUrl), {
        headers: { authorization: `Bearer ${buyer.token}` },
        signal: AbortSignal.timeout(patiently.timeoutMs),
      });
      await redis.kill();
      await loseMessage(platform);
      await redis.run();
      return { reservationId, stream: response };
    });
    // The text is complete only when the gateway has ended the stream.
    expect((await stream.text()).match(/"state":"\w+"/g)).toEqual(['"state":"QUEUED"']);
    expect((await untilResponse(() => buyer.reservation(reservationId))).body.code).toBe('NOT_FOUND');
    await expectClean(api, sale, { held: 0, available: 1, redisAvailable: 1 });
    await reach(buyer, expectStatus(202, await attempt()).reservationId, 'ORDERED');
  });
}
