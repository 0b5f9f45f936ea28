import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { FakeRobot, TcpProxy } from '@floodgate/platform/testing';
import pg from 'pg';
import { Observer } from '../../tools/local-platform/src/observe/observer.js';
import { loadScenario } from '../../tools/scenario/src/plan/scenario-file.js';
import { play } from '../../tools/scenario/src/play.js';
import { Api, expectStatus, type Buyer } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { startPlatform, type OwnPlatform } from '../support/platform.js';
import { PrometheusClient } from '../support/monitoring/prometheus.client.js';

const startWithinMs = 400_000;
const testWithinMs = 240_000;
const services = ['gateway', 'promotion', 'seckill', 'order', 'fulfilment', 'notification'] as const;

/** Uses the real rules, retry delays and routes, so each test takes as long as on a real platform. */
describe('promise: the team hears of each fault once, within a minute, and of nothing else', () => {
  let platform: OwnPlatform;
  let observer: Observer;
  let prometheus: PrometheusClient;
  let api: Api;
  let broker: TcpProxy;
  let chat: FakeRobot;
  let sql: pg.Client;

  beforeAll(async () => {
    chat = await FakeRobot.start('webhook');
    platform = await startPlatform({
      privateServers: ['rabbitmq'],
      brokerPages: true,
      serviceEnv: async ({ amqpUrl }) => {
        broker = new TcpProxy(new URL(amqpUrl));
        const AMQP_URL = await broker.start();
        return Object.fromEntries(services.map((name) => [name, { AMQP_URL }]));
      },
    });
    api = new Api(platform.run);
    sql = new pg.Client({ connectionString: platform.run.postgres.url });
    await sql.connect();
    observer = await Observer.start(platform.run, {
      stateDir: platform.stateDir,
      logDir: platform.logDir,
      note: () => undefined,
    });
    prometheus = new PrometheusClient(observer.url);
    expectStatus(
      200,
      await api.admin('operator', 'PUT', '/channels/on-call', {
        kind: 'webhook',
        url: chat.url,
        secret: chat.secret,
        hears: ['alerts'],
      }),
    );
  }, startWithinMs);
  afterAll(async () => {
    broker?.release();
    await sql?.end();
    await observer?.stop();
    await platform?.stop();
    await broker?.stop();
    await chat?.stop();
  });

  /** The alerts that began, in the order in which the chat got them. */
  const heard = (): string[] =>
    chat.texts.flatMap((text) => [...text.matchAll(/FIRING (?:page|warn|ticket): (\w+)/g)].map((match) => match[1]!));
  const untilHeard = (name: string, withinMs: number) =>
    eventually(() => expect(heard()).toContain(name), { timeoutMs: withinMs });
  /** The alerts that Alertmanager does not send, because another one explains them. */
  async function suppressed(): Promise<string[]> {
    const alerts = (await (await fetch(`${observer.alertmanagerUrl}/api/v2/alerts`)).json()) as {
      labels: { alertname: string };
      status: { state: string };
    }[];
    return alerts.filter(({ status }) => status.state === 'suppressed').map(({ labels }) => labels.alertname);
  }

  /** Buyers reserve one unit each, and do not pay. */
  async function reserve(saleId: string, itemId: string, ...buyers: Buyer[]): Promise<string[]> {
    const responses = await Promise.all(buyers.map((buyer) => buyer.reserve(saleId, [{ itemId, quantity: 1 }])));
    return responses.map((response) => expectStatus(202, response).reservationId as string);
  }

  it(
    'the sale of the demo, with a fifth of the orders unpaid: nothing',
    async () => {
      const name = 'first-week';
      const { scenario, csv } = loadScenario(name);
      const fates = { pay: 0.75, lapse: 0.2, cancel: 0.05, decline: 0 };
      const { verdict } = await play(
        { scenario: { ...scenario, fates }, csv },
        { name, run: platform.run, signal: new AbortController().signal, note: () => undefined },
      );
      expect(verdict).toBe('clean');
      expect(await prometheus.query('count_over_time(ALERTS{alertstate="firing", severity="page"}[1h])')).toEqual([]);
      expect(heard()).toEqual([]);
    },
    testWithinMs,
  );

  it(
    'a rule refuses a tenth of the orders: one page with queue and error, while unpaid orders expire and say nothing',
    async () => {
      await sql.query(`
        CREATE FUNCTION public.refuse_account() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE EXCEPTION 'account is not on the list'; END $$;
        CREATE TRIGGER refuse_account BEFORE INSERT ON orders.orders FOR EACH ROW
          WHEN (NEW.account_id LIKE 'unlisted%') EXECUTE FUNCTION public.refuse_account();`);
      const sale = await api.armedSale([{ quota: 500 }]);
      const buyers = Array.from({ length: 400 }, (_, at) => api.buyer(`${at % 10 === 0 ? 'unlisted' : 'buyer'}-${at}`));
      for (let from = 0; from < buyers.length; from += 50)
        await reserve(sale.id, sale.items[0]!.id, ...buyers.slice(from, from + 50));
      const reservedAtMs = Date.now();
      // Four unpaid orders expire each second, for longer than any alert about a difference waits.
      await eventually(async () => {
        const { rowCount } = await sql.query(`SELECT FROM orders.orders WHERE sale_id = $1 AND state = 'PENDING'`, [
          sale.id,
        ]);
        expect(rowCount).toBe(360);
      });
      await sql.query(
        `UPDATE orders.orders o SET pay_by = clock_timestamp() + n.place * interval '250 ms'
         FROM (SELECT rid, row_number() OVER () AS place FROM orders.orders WHERE sale_id = $1) n WHERE o.rid = n.rid AND o.sale_id = $1`,
        [sale.id],
      );
      await untilHeard('MessagesFail', 60_000 - (Date.now() - reservedAtMs));
      expect(chat.texts.join('\n')).toContain(
        'messages of order.place-order fail again and again: error: account is not on the list',
      );

      const waiting = await api.admin('operator', 'GET', '/dead-letters?state=retrying&limit=100');
      expect(expectStatus(200, waiting).items.length).toBeGreaterThan(0);
      await sql.query('DROP FUNCTION public.refuse_account CASCADE');
      expectStatus(200, await api.admin('operator', 'POST', '/dead-letters/retrying/replay'));
      await eventually(async () => {
        const { rowCount } = await sql.query(`SELECT FROM orders.orders WHERE sale_id = $1`, [sale.id]);
        expect(rowCount).toBe(400);
      });
      await eventually(
        async () => {
          const { rowCount } = await sql.query(`SELECT FROM orders.orders WHERE sale_id = $1 AND state = 'CLOSED'`, [
            sale.id,
          ]);
          expect(rowCount).toBe(360);
        },
        { timeoutMs: 120_000 },
      );
      expect(heard()).toEqual(['MessagesFail']);
    },
    testWithinMs,
  );

  it(
    'a service hangs: one page, and its queue still shows the waiting messages',
    async () => {
      const before = heard().length;
      const sale = await api.armedSale([{ quota: 10 }]);
      const order = platform.run.services.find(({ name }) => name === 'order')!.pid;
      process.kill(order, 'SIGSTOP');
      try {
        await reserve(sale.id, sale.items[0]!.id, api.buyer());
        await eventually(
          async () =>
            expect(await prometheus.query('floodgate:queue_waiting{queue="order.place-order"}')).toMatchObject([
              { value: 1 },
            ]),
          { timeoutMs: 60_000 },
        );
        await untilHeard('ServiceDown', 60_000);
        expect(heard().slice(before)).toEqual(['ServiceDown']);
      } finally {
        process.kill(order, 'SIGCONT');
      }
    },
    testWithinMs,
  );

  it(
    'the broker is away: one page, and nothing about what follows from it',
    async () => {
      const before = heard().length;
      broker.refuse();
      try {
        await untilHeard('BrokerAway', 60_000);
        await eventually(async () => expect(await suppressed()).toContain('ConsumerDown'), { timeoutMs: 90_000 });
        expect(heard().slice(before)).toEqual(['BrokerAway']);
        for (const alert of ['FallbackFails', 'BoardStale']) expect(await suppressed()).not.toContain(alert);
        expect(chat.texts.join('\n')).toMatch(/cannot publish, for \d.*; the sale goes on by HTTP/);
      } finally {
        broker.accept();
      }
    },
    testWithinMs,
  );
});
