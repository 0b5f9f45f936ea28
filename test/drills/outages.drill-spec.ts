/**
 * @seconds 296
 */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { TcpProxy } from '@floodgate/platform/testing';
import pg from 'pg';
import { serviceNames } from '../../tools/local-platform/src/supervisor/services.js';
import { prepareActs } from './faults/acts.js';
import { actNames, outages, type Act, type Part } from './faults/availability.js';
import { serviceOf } from './faults/processes.js';
import { expectSaleWithoutBroker } from './faults/without-broker.js';
import { Api, expectStatus } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { startPlatform, type Platform } from '../support/platform.js';

const patiently = { timeoutMs: 60_000 };
/** An act counts as stopped if it has not worked within this time. */
const triedMs = 5_000;
const worksWithinMs = 30_000;
/** The promise of docs/operate/operations.md. */
const otherTransportWithinMs = 5_000;

let platform: Platform;
let api: Api;
let sql: pg.Client;
let links: Record<'rabbitmq' | 'redis' | 'postgres', TcpProxy>;

beforeAll(async () => {
  platform = await startPlatform({
    serviceEnv: async ({ amqpUrl, redisUrl, databaseUrl }) => {
      const linkTo = (url: string): TcpProxy => new TcpProxy(new URL(url));
      links = { rabbitmq: linkTo(amqpUrl), redis: linkTo(redisUrl), postgres: linkTo(databaseUrl) };
      const env = {
        AMQP_URL: await links.rabbitmq.start(),
        REDIS_URL: await links.redis.start(),
        DATABASE_URL: await links.postgres.start(),
      };
      // At this level, the log has each message to a buyer, also those of large batches.
      const notification = { ...env, LOG_LEVEL: 'debug' };
      return { ...Object.fromEntries(serviceNames.map((name) => [name, env])), notification };
    },
  });
  api = new Api(platform.run);
  sql = new pg.Client({ connectionString: platform.run.postgres.url });
  await sql.connect();
}, 180_000);
afterAll(async () => {
  await sql?.end();
  await platform?.stop();
  await Promise.all(Object.values(links ?? {}).map((link) => link.stop()));
});

const setFallback = async (value: boolean) =>
  expectStatus(200, await api.admin('operator', 'PUT', '/switches/fallback.enabled', { value }));

/** Takes a part away. Processes are frozen, because the supervisor would start a killed one again. @returns brings it back */
async function takeAway(part: Part): Promise<() => unknown> {
  if (part === 'fallback') {
    await setFallback(false);
    return () => setFallback(true);
  }
  if (part === 'silent rabbitmq') {
    links.rabbitmq.silence();
    return () => links.rabbitmq.release();
  }
  if (part === 'rabbitmq' || part === 'redis' || part === 'postgres') {
    links[part].refuse();
    return () => links[part].accept();
  }
  const { pid } = part === 'provider' ? platform.run.sandboxPayment : serviceOf(platform, part);
  process.kill(pid, 'SIGSTOP');
  return () => process.kill(pid, 'SIGCONT');
}

async function untilTransport(transport: string, timeoutMs: number): Promise<void> {
  const hasTransport = async (name: string) =>
    expect(await (await fetch(`${serviceOf(platform, name).internalUrl}/metrics`)).text()).toContain(
      `floodgate_transport{transport="${transport}",service="${name}"} 1`,
    );
  await Promise.all(serviceNames.map((name) => eventually(() => hasTransport(name), { timeoutMs })));
}

/** Repeats an act until it works. @returns 'works', or why it has not within this time */
async function attempt(act: () => Promise<unknown>, timeoutMs: number): Promise<string> {
  const late = new Promise<string>((resolve) => {
    AbortSignal.timeout(timeoutMs + 1_000).addEventListener('abort', () => resolve('no answer'));
  });
  return Promise.race([eventually(act, { timeoutMs }).then(() => 'works', String), late]);
}

describe.each(outages)('promise: the table of outages is true for $name', ({ away, stops }) => {
  const results = new Map<Act, string>();
  let acts: Awaited<ReturnType<typeof prepareActs>>;

  beforeAll(async () => {
    await untilTransport('broker', patiently.timeoutMs);
    acts = await prepareActs(api, sql, platform.logDir);
    const ends: (() => unknown)[] = [];
    try {
      for (const part of away) ends.push(await takeAway(part));
      if (away.some((part) => part.endsWith('rabbitmq')))
        await untilTransport(away.includes('fallback') ? 'none' : 'http', otherTransportWithinMs);
      // Gateways remember things for some seconds. So what must work is tried later, and so is the look at a sale.
      const first: Act[] = stops.filter((act) => act !== 'see');
      for (const some of [first, actNames.filter((act) => !first.includes(act))])
        await Promise.all(
          some.map(async (act) =>
            results.set(act, await attempt(acts[act], stops.includes(act) ? triedMs : worksWithinMs)),
          ),
        );
    } finally {
      for (const end of ends) await end();
    }
  }, 240_000);

  it.each(actNames.map((act) => [act, stops.includes(act) ? 'no' : 'yes'] as const))('%s: %s', (act, cell) => {
    expect(results.get(act)).toEqual(cell === 'yes' ? 'works' : expect.not.stringMatching(/^works$/));
  });

  it('afterwards, everything works again', async () => {
    await Promise.all(stops.map((act) => eventually(acts[act], patiently)));
  }, 120_000);
});

describe('promise: the sale goes on while the broker is away', () => {
  it('a minute without RabbitMQ, killed services: nothing is lost, oversold or duplicated', async () => {
    await untilTransport('broker', patiently.timeoutMs);
    await expectSaleWithoutBroker({ platform, sql, broker: links.rabbitmq });
  }, 480_000);
});
