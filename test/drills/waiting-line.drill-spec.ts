import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { AppProcess, freePort, TcpProxy } from '@floodgate/platform/testing';
import { randomUUID } from 'node:crypto';
import { Api, expectStatus } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { WaitingLineCrowd, overtaken, type Press } from '../support/traffic/waiting-line-crowd.js';
import { startPlatform, type Platform } from '../support/platform.js';

/**
 * Reservations per second, set by an operator. Two cores can process far more, so the measured rates depend on the line, and not on
 * other work of the machine. counter.spec.ts tests how a measured pace recovers.
 */
const pace = 30;
/** More buyers than the line can call during this test, even if the test takes twice as long. */
const buyers = 6_000;
const impatient = 100;
/**
 * How far a served number may be ahead of the counter that another gateway knows. A gateway admits numbers that the counter reaches
 * within a second, and its counter may be a second old. At the opening, the counter passes 1.7 numbers for each reservation.
 */
const lead = 4 * pace;
const opensInMs = 45_000;
const measuredMs = 12_000;
/** The additional delay of each packet to and from Postgres while Postgres is slow. */
const slowByMs = 100;
const patiently = { timeoutMs: 60_000 };

describe('promise: whatever fails during a rush, buyers are served in the order of the line, and selling continues', () => {
  const secrets = { ENTRY_TOKEN_SECRET: randomUUID(), RECEIPT_SECRET: randomUUID() };
  let platform: Platform;
  let postgres: TcpProxy;
  let second: AppProcess;
  let api: Api;
  let secondApi: Api;
  let crowd: WaitingLineCrowd;

  beforeAll(async () => {
    platform = await startPlatform({
      serviceEnv: async ({ databaseUrl }) => {
        postgres = new TcpProxy(new URL(databaseUrl));
        const DATABASE_URL = await postgres.start();
        return {
          gateway: secrets,
          promotion: { DATABASE_URL },
          order: { DATABASE_URL },
          fulfilment: { DATABASE_URL },
          notification: { DATABASE_URL },
        };
      },
    });
    api = new Api(platform.run);
    const port = await freePort();
    // The second gateway is started once before the sale, so that it can be added quickly during the sale.
    second = await AppProcess.start('gateway', {
      ...secrets,
      NODE_ENV: 'test',
      AMQP_URL: platform.run.rabbitmq.url,
      NAMESPACE: platform.namespace,
      PORT: String(port),
      JWT_SECRET: platform.run.jwtSecret,
    });
    await second.kill('SIGKILL');
    secondApi = new Api({ ...platform.run, gatewayUrl: `http://127.0.0.1:${port}` });
    for (const [name, value] of Object.entries({ 'line.reservations-per-second': pace, 'line.draw-seconds': 5 }))
      expectStatus(200, await api.admin('operator', 'PUT', `/switches/${name}`, { value }));
  });
  afterAll(async () => {
    await crowd?.leave();
    await second?.stop();
    await platform?.stop();
    await postgres?.stop();
  });

  it('the check finds a buyer who was refused although a later one was served', () => {
    const press = (number: number, atMs: number, word: string): Press => ({
      number,
      gateway: api,
      sentAtMs: atMs,
      answeredAtMs: atMs + 1,
      word,
      reservation: null,
    });
    const early = press(100, 10, 'too-early');
    const late = press(100, 3, 'too-early');
    expect(overtaken([early, late, press(200, 5, 'reserved')], 50)).toEqual([early]);
    expect(overtaken([early, late, press(200, 5, 'reserved')], 100)).toEqual([]);
  });

  const pass = (ms: number, fromMs = Date.now()): Promise<void> =>
    eventually(() => expect(Date.now() - fromMs).toBeGreaterThanOrEqual(ms), patiently);
  const gatewayPid = () => platform.run.services.find(({ name }) => name === 'gateway')!.pid;
  /** Waits until a buyer gets a unit through this gateway. */
  const sells = (at: Api): Promise<void> => {
    const fromMs = Date.now();
    return eventually(
      () =>
        expect(
          crowd.presses.some((one) => one.word === 'reserved' && one.gateway === at && one.sentAtMs > fromMs),
        ).toBe(true),
      patiently,
    );
  };

  async function disturb(gateways: Api[], saleId: string): Promise<void> {
    await second.restart();
    gateways.push(secondApi);
    await sells(secondApi);

    const killed = gatewayPid();
    process.kill(killed, 'SIGKILL');
    await sells(secondApi);
    await eventually(() => expect([0, killed]).not.toContain(gatewayPid()), patiently);
    await sells(api);

    postgres.delayMs = slowByMs;
    await pass(20_000);
    postgres.delayMs = 0;

    expectStatus(200, await api.admin('operator', 'POST', `/sales/${saleId}/pause`));
    await pass(5_000);
    expectStatus(200, await api.admin('operator', 'POST', `/sales/${saleId}/resume`));
  }

  it('a gateway is added, another one dies, Postgres is slow for 20 s, and the sale is paused', async () => {
    const opensAtMs = Date.now() + opensInMs;
    const sale = await api.armedSale([{ quota: buyers }], { opensAt: new Date(opensAtMs).toISOString() });
    const gateways = [api];
    crowd = new WaitingLineCrowd(gateways, { id: sale.id, itemId: sale.items[0]!.id }, { buyers, impatient });
    const rate = () => crowd.perSecond(Date.now() - measuredMs, Date.now());
    await crowd.join();
    await crowd.start();
    // At first the counter moves faster, until seckill has measured how many of the called buyers come.
    await pass(10_000 + measuredMs, opensAtMs);
    const before = rate();
    expect(before).toBeGreaterThan(0.8 * pace);
    await disturb(gateways, sale.id);
    await eventually(() => expect(rate()).toBeGreaterThanOrEqual(0.8 * Math.min(before, pace)), patiently);
    await crowd.stop();

    expect(crowd.presses.filter(({ word }) => word === 'too-early').length).toBeGreaterThan(impatient);
    expect(overtaken(crowd.presses, lead)).toEqual([]);
    // Buyers who joined after the opening have higher numbers than all others.
    expect(crowd.newcomers.length).toBeGreaterThan(100);
    expect(crowd.newcomers.filter((number) => number === null || number <= crowd.joined)).toEqual([]);
    const sold = crowd.presses.flatMap(({ reservation }) => reservation ?? []);
    expect(new Set(sold).size).toBe(sold.length);
    const item = { held: sold.length, available: buyers - sold.length };
    await eventually(
      async () => expect(await api.audit(sale.id)).toMatchObject({ verdict: 'clean', items: [item] }),
      patiently,
    );
  }, 480_000);
});
