/**
 * @seconds 173
 */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { AppProcess, freePort, TcpProxy } from '@floodgate/platform/testing';
import { randomUUID } from 'node:crypto';
import { Api, expectStatus } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { WaitingLineCrowd, overtaken, type Press } from '../support/traffic/waiting-line-crowd.js';
import { startPlatform, type Platform } from '../support/platform.js';
import { expectCrowdScenario } from './waiting-line/crowd-scenario.js';

/** Reservations per second, set by an operator. counter.spec.ts tests the pace itself, and how it recovers. */
const pace = 10;
/** More buyers than the line can call during this test, even if the test takes twice as long. */
const buyers = 1_500;
const impatient = 50;
/**
 * How far a served number may be ahead of the counter that another gateway knows. A gateway admits numbers that the counter reaches
 * within a second, and its counter may be a second old. At the opening, the counter passes 1.7 numbers for each reservation.
 */
const lead = 4 * pace;
const opensInMs = 18_000;
/** The additional delay of each packet to and from Postgres while Postgres is slow. */
const slowByMs = 100;
const pausedMs = 3_000;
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
  });
  afterAll(async () => {
    await crowd?.leave();
    await second?.stop();
    await platform?.stop();
    await postgres?.stop();
  });

  it('the scenario crowd with fewer buyers gets the verdict clean, and its report shows how the line moved', () =>
    expectCrowdScenario(platform));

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

  /** Waits until the line has served as many more buyers as its pace allows in this time. */
  const serves = (seconds: number): Promise<void> => {
    const served = (): number => crowd.presses.filter(({ word }) => word === 'reserved').length;
    const goal = served() + seconds * pace;
    return eventually(() => expect(served()).toBeGreaterThanOrEqual(goal), patiently);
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
    await serves(8);
    postgres.delayMs = 0;
    // Requests from the slow time still wait for connections, and a pause behind them would get a 503.
    await eventually(async () => expectStatus(200, await api.admin('operator', 'GET', `/sales/${saleId}`)), patiently);

    expectStatus(200, await api.admin('operator', 'POST', `/sales/${saleId}/pause`));
    const resumeAtMs = Date.now() + pausedMs;
    await eventually(() => expect(Date.now()).toBeGreaterThan(resumeAtMs));
    expectStatus(200, await api.admin('operator', 'POST', `/sales/${saleId}/resume`));
  }

  it('a gateway is added, another one dies, Postgres is slow, and the sale is paused', async () => {
    for (const [name, value] of Object.entries({ 'line.reservations-per-second': pace, 'line.draw-seconds': 3 }))
      expectStatus(200, await api.admin('operator', 'PUT', `/switches/${name}`, { value }));
    const opensAtMs = Date.now() + opensInMs;
    // With a unit for each buyer, no request waits for lower numbers. The drill of places has scarce units.
    const terms = { opensAt: new Date(opensAtMs).toISOString(), limits: { perAccount: 1 } };
    const sale = await api.armedSale([{ quota: buyers }], terms);
    const gateways = [api];
    crowd = new WaitingLineCrowd(gateways, { id: sale.id, itemId: sale.items[0]!.id }, { buyers, impatient });
    await crowd.join();
    await crowd.start();
    await serves(3);
    await disturb(gateways, sale.id);
    await serves(5);
    await eventually(() => expect(crowd.newcomers.length).toBeGreaterThan(100));
    await crowd.stop();

    expect(crowd.presses.filter(({ word }) => word === 'too-early').length).toBeGreaterThan(impatient);
    expect(overtaken(crowd.presses, lead)).toEqual([]);
    // Buyers who joined after the opening have higher numbers than all others.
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
