/**
 * @seconds 200
 */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { createRedis } from '@floodgate/platform';
import { FakeRobot } from '@floodgate/platform/testing';
import { randomUUID } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { healthStates } from '@floodgate/contracts';
import type { Redis } from 'ioredis';
import pg from 'pg';
import { repositoryRoot } from '../../tools/local-platform/src/config.js';
import { floodgateDir } from '../../tools/local-platform/src/supervisor/clone-platform.js';
import { dashboards, queriesOf } from '../../tools/local-platform/src/observe/dashboards.js';
import { Observer } from '../../tools/local-platform/src/observe/observer.js';
import { seriesMax } from '../../tools/local-platform/src/observe/queries.js';
import { statusTiles } from '../../tools/local-platform/src/observe/status-tiles.js';
import { onCallPage } from './on-call/on-call-page.js';
import { Path } from './on-call/path.js';
import { missingLines, runbookCommands } from './on-call/runbook-commands.js';
import { provideShellTools, Terminal } from './on-call/terminal.js';
import { walks } from './on-call/walks.js';
import { Api, expectStatus } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { startPlatform, type Platform } from '../support/platform.js';
import { hastyRules } from '../support/monitoring/hasty-rules.js';
import { PrometheusClient } from '../support/monitoring/prometheus.client.js';
import { withoutVariables } from '../support/monitoring/promql.js';

const installWithinMs = 400_000;
/** Long enough for six steps that each take as long as `patiently` allows. */
const walkWithinMs = 600_000;
/** Long, because most gauges are measured every five seconds, one every minute, and the machine may be busy. */
const patiently = { timeoutMs: 90_000 };

describe('promise: faults show in the dashboards and raise alerts', () => {
  let platform: Platform;
  let observer: Observer;
  let api: Api;
  let sql: pg.Client;
  let redis: Redis;
  let sale: { id: string; items: { id: string }[] };
  let chat: FakeRobot;
  let terminal: Terminal;

  beforeAll(async () => {
    chat = await FakeRobot.start('webhook');
    platform = await startPlatform({ retryDelaysMs: [50, 50, 50, 50] });
    api = new Api(platform.run);
    sql = new pg.Client({ connectionString: platform.run.postgres.url });
    await sql.connect();
    redis = createRedis(platform.run.redis.url, { name: 'observe-test' });
    await eventually(async () => expect(await redis.ping()).toBe('PONG'));
    await provideShellTools(platform.logDir);
    const { stateDir } = platform;
    terminal = new Terminal(path.join(stateDir, 'terminal'), () => platform.run);
    observer = await Observer.start(platform.run, {
      stateDir,
      logDir: platform.logDir,
      note: () => undefined,
      ruleFiles: [hastyRules(stateDir)],
      intervalSeconds: 1,
    });
    sale = await shortSale();
  }, installWithinMs);
  afterAll(async () => {
    redis?.disconnect();
    await sql?.end();
    await observer?.stop();
    await platform?.stop();
    await chat?.stop();
  });

  /** Creates a sale of five units: two are paid, one is returned, two are unpaid. Another buyer comes too late. */
  async function shortSale() {
    const made = await api.armedSale([{ quota: 5 }]);
    const items = [{ itemId: made.items[0]!.id, quantity: 1 }];
    const winners = await Promise.all(
      Array.from({ length: 5 }, async () => {
        const buyer = api.buyer();
        const { reservationId } = expectStatus(202, await buyer.reserve(made.id, items)) as { reservationId: string };
        await buyer.until(reservationId, ['ORDERED']);
        return { buyer, reservationId };
      }),
    );
    expectStatus(409, await api.buyer().reserve(made.id, items));
    for (const { buyer, reservationId } of winners.slice(0, 2)) await buyer.pay(reservationId);
    await winners[2]!.buyer.cancel(winners[2]!.reservationId);
    return made;
  }

  const request = <T>(what: string, parameters: Record<string, string> = {}): Promise<T> =>
    new PrometheusClient(observer.url).request<T>(what, parameters);
  /** The names of the firing alerts, and their causes. */
  const firing = async (): Promise<string[]> =>
    (await new PrometheusClient(observer.url).firing()).flatMap(({ labels }) => [
      labels['alertname']!,
      ...(labels['cause'] ? [labels['cause']] : []),
    ]);
  const untilFiring = (names: string[]) =>
    eventually(async () => expect(await firing()).toEqual(expect.arrayContaining(names)), patiently);
  const stillFiring = async (names: string[]): Promise<string[]> =>
    (await firing()).filter((name) => names.includes(name));

  async function configure(policy: string, memoryMax: string): Promise<void> {
    await redis.config('SET', 'maxmemory-policy', policy);
    await redis.config('SET', 'maxmemory', memoryMax);
  }

  it('every Prometheus rule is evaluated without an error, and no alert about a fault fires', async () => {
    await eventually(async () => {
      const { groups } = await request<{ groups: { rules: { name: string; health: string; lastError?: string }[] }[] }>(
        'rules',
      );
      const rules = groups.flatMap((group) => group.rules);
      expect(rules.length).toBeGreaterThan(30);
      expect(rules.filter(({ health }) => health !== 'ok')).toEqual([]);
    }, patiently);
    const faults = [
      'Oversold',
      'StockUnaccounted',
      'RedisOffersTooMuch',
      'redis-down',
      'FenceActive',
      'broker-down',
      'ServiceDown',
      'dead-letters',
      'postgres-down',
      'ConsumerDown',
      'outbox-stuck',
      'CloseLag',
      'SagaStuck',
      'RedisMayEvict',
    ];
    await eventually(async () => expect(await stillFiring(faults)).toEqual([]), patiently);
  });

  it(
    'on a healthy platform, every runbook command prints the output that its page shows',
    async () => {
      const commands = Map.groupBy(
        runbookCommands().map((one) => ({ ...one, command: one.command.replaceAll('SALE_ID', sale.id) })),
        ({ command }) => command,
      );
      expect(commands.size).toBeGreaterThan(20);
      const wrong = new Map<string, object>();
      const check = async (command: string): Promise<void> => {
        const { out } = await terminal.type(command);
        const missing = commands.get(command)!.flatMap(({ says }) =>
          missingLines(
            says.map((line) => line.replaceAll('SALE_ID', sale.id)),
            out,
          ),
        );
        if (missing.length === 0) wrong.delete(command);
        else wrong.set(command, { missing, out });
      };
      for (const command of commands.keys()) await check(command);
      // Some gauges have no value yet.
      await eventually(async () => {
        for (const command of wrong.keys()) await check(command);
        expect(Object.fromEntries(wrong)).toEqual({});
      }, patiently);
    },
    walkWithinMs,
  );

  it('every metric that rules, dashboards and pages name is exposed', async () => {
    const names = JSON.parse(
      readFileSync(path.join(repositoryRoot(), 'test/support/monitoring/exposed-metrics.json'), 'utf8'),
    ) as string[];
    await eventually(async () => {
      const texts = await Promise.all(
        platform.run.services.map(async ({ internalUrl }) => (await fetch(`${internalUrl}/metrics`)).text()),
      );
      // Before its first value, a metric with labels has only a `# TYPE` line.
      const exposed = new Set(
        texts.flatMap((text) => [...text.matchAll(/^(?:# TYPE )?([a-z_]\w*)[ {]/gm)].map((match) => match[1]!)),
      );
      expect(names.filter((name) => name !== 'up' && !exposed.has(name))).toEqual([]);
    }, patiently);
  });

  // The drop dashboard needs a queue and the proxy (drop-panels.drill-spec.ts), and alarms need RabbitMQ's metrics (alerts.drill-spec.ts).
  it.each(Object.entries(dashboards).filter(([name]) => name !== 'drop'))(
    'every query of the dashboard %s returns a few series',
    async (_name, dashboard) => {
      const queries = queriesOf(dashboard).filter((query) => !query.includes('floodgate:broker_alarm'));
      await eventually(async () => {
        const wrong = await Promise.all(
          queries.map(async (query) => {
            const { result } = await request<{ result: unknown[] }>('query', { query: withoutVariables(query) });
            return result.length === 0 || result.length > seriesMax ? [[query, result.length]] : [];
          }),
        );
        expect(wrong.flat()).toEqual([]);
      }, patiently);
    },
  );

  it("the status tiles show a healthy platform's verdict", async () => {
    // The short delays of this platform's rules let a busy machine raise an alert.
    const tiles = statusTiles.filter(({ title }) => title !== 'Alerts');
    await eventually(async () => {
      for (const { title, query } of tiles) {
        const { result } = await request<{ result: { value: [number, string] }[] }>('query', { query });
        expect([title, result.map(({ value }) => healthStates[Number(value[1])])]).toEqual([title, ['ok']]);
      }
    }, patiently);
  });

  it('the stock metrics of a sale add up to its quota', async () => {
    await eventually(async () => {
      const { result } = await request<{ result: { metric: { fate: string }; value: [number, string] }[] }>('query', {
        query: `floodgate_stock_units{sale="${sale.id}"}`,
      });
      expect(Object.fromEntries(result.map(({ metric, value }) => [metric.fate, Number(value[1])]))).toEqual({
        available: 1,
        held: 2,
        sold: 2,
        burned: 0,
      });
      const difference = await request<{ result: { value: [number, string] }[] }>('query', {
        query: `floodgate:available_difference{sale="${sale.id}"}`,
      });
      expect(difference.result.map(({ value }) => value[1])).toEqual(['0']);
    }, patiently);
  });

  it('alerts about wrong or stuck data fire, reach a channel, and resolve after the repair', async () => {
    const channel = { kind: 'webhook', url: chat.url, secret: chat.secret, hears: ['alerts'] };
    expectStatus(200, await api.admin('operator', 'PUT', '/channels/on-call', channel));
    const alerts = [
      'Oversold',
      'RedisOffersTooMuch',
      'outbox-stuck',
      'RedisMayEvict',
      'RedisMemoryHigh',
      'dead-letters',
      'SagaStuck',
    ];
    await sql.query(`
      ALTER TABLE orders.lane_item DROP CONSTRAINT no_oversell;
      CREATE FUNCTION public.refuse_poison() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE EXCEPTION 'poisoned account'; END $$;
      CREATE TRIGGER refuse_poison BEFORE INSERT ON orders.orders FOR EACH ROW WHEN (NEW.account_id LIKE 'poison%' AND NEW.state = 'PENDING') EXECUTE FUNCTION public.refuse_poison();`);
    const other = await api.armedSale([{ quota: 5 }]);
    const { reservationId } = expectStatus(
      202,
      await api.buyer(`poison-${randomUUID()}`).reserve(other.id, [{ itemId: other.items[0]!.id, quantity: 1 }]),
    ) as { reservationId: string };
    await sql.query('UPDATE orders.lane_item SET held = held + 100 WHERE sale_id = $1', [sale.id]);
    const [{ id: outboxId }] = (
      await sql.query(
        `INSERT INTO orders.outbox (name, body, next_at) VALUES ('order.closed', '{}', 'infinity') RETURNING id`,
      )
    ).rows as [{ id: string }];
    const used = Number(/used_memory:(\d+)/.exec(await redis.info('memory'))?.[1]);
    await configure('allkeys-lru', String(Math.round(used * 1.25)));
    try {
      await untilFiring(alerts);
      await eventually(() => expect(chat.texts.join('\n')).toContain('FIRING page: Oversold'), patiently);
    } finally {
      await configure('noeviction', '1gb');
      await sql.query('DELETE FROM orders.outbox WHERE id = $1', [outboxId]);
      await sql.query('UPDATE orders.lane_item SET held = held - 100 WHERE sale_id = $1', [sale.id]);
    }
    const letter = expectStatus(200, await api.admin('operator', 'GET', '/dead-letters?limit=100')).items.find(
      (one: { reservationIds: string[] }) => one.reservationIds.includes(reservationId),
    );
    expectStatus(
      200,
      await api.admin('operator', 'POST', `/dead-letters/${letter.id}/discard`, { reason: 'cannot be repaired' }),
    );
    await eventually(async () => expect(await stillFiring(alerts)).toEqual([]), patiently);
  });

  it('alerts about unavailable servers and services fire, and resolve afterwards', async () => {
    const alerts = ['redis-down', 'FenceActive', 'ServiceDown', 'CloseLag', 'TransactionOld'];
    const notification = platform.run.services.find(({ name }) => name === 'notification')!.pid;
    // Causes overdue orders that cannot be closed, and a transaction that stays open.
    await sql.query(`
      CREATE FUNCTION public.refuse_closing() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE EXCEPTION 'cannot be closed'; END $$;
      CREATE TRIGGER refuse_closing BEFORE UPDATE ON orders.orders FOR EACH ROW
        WHEN (NEW.state = 'CLOSING') EXECUTE FUNCTION public.refuse_closing();`);
    await sql.query(`UPDATE orders.orders SET pay_by = clock_timestamp() WHERE sale_id = $1 AND state = 'PENDING'`, [
      sale.id,
    ]);
    const forgotten = new pg.Client({ connectionString: platform.run.postgres.url });
    await forgotten.connect();
    await forgotten.query('BEGIN');
    await forgotten.query('SELECT 1');
    process.kill(notification, 'SIGSTOP');
    process.kill(platform.run.redis.pid, 'SIGSTOP');
    try {
      await untilFiring(alerts);
    } finally {
      await forgotten.end();
      await sql.query('DROP TRIGGER refuse_closing ON orders.orders');
      process.kill(platform.run.redis.pid, 'SIGCONT');
      process.kill(notification, 'SIGCONT');
    }
    await eventually(async () => expect(await stillFiring(alerts)).toEqual([]), patiently);
  });

  describe('the steps of docs/reference/on-call.md', () => {
    const sections = new Map<string, string>();
    const page = (): string => readFileSync(path.join(repositoryRoot(), 'docs/reference/on-call.md'), 'utf8');

    it.each(walks.map(({ title, go }) => [title, go] as const))(
      '%s: every step has the result that the page shows',
      async (title, go) => {
        const steps = new Path(new PrometheusClient(observer.url), terminal);
        await go(steps, { api, sql, run: platform.run });
        sections.set(title, steps.text);
        expect(page()).toContain(`## ${title}\n\n${steps.text}\n`);
      },
      walkWithinMs,
    );

    it('the page contains exactly these steps', () => {
      writeFileSync(path.join(floodgateDir(), 'on-call.md'), onCallPage(sections));
      expect(page()).toBe(onCallPage(sections));
    });
  });
});
