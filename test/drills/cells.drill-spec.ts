import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { createDatabase } from '@floodgate/platform/testing';
import pg from 'pg';
import { Api, expectStatus } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { startPlatform, type Platform } from '../support/platform.js';

const patiently = { timeoutMs: 120_000 };
type Sale = Awaited<ReturnType<Api['armedSale']>>;

// As in k8s/overlays/cells: the orders of north have a database of their own. The two cells share only the broker.
describe('promise: a cell stores only its own orders, and sells while the Postgres of another cell is stopped', () => {
  let north: Platform;
  let south: Platform;
  let northOrders: Awaited<ReturnType<typeof createDatabase>>;
  beforeAll(async () => {
    northOrders = await createDatabase();
    north = await startPlatform({ serviceEnv: () => Promise.resolve({ order: { DATABASE_URL: northOrders.url } }) });
    south = await startPlatform({ privateServers: ['postgres'] });
  }, 400_000);
  afterAll(async () => {
    await Promise.all([north?.stop(), south?.stop()]);
    await northOrders?.drop();
  });

  it('with a sale in each', async () => {
    const atNorth = new Api(north.run);
    const atSouth = new Api(south.run);
    const [ofNorth, ofSouth] = await Promise.all([
      atNorth.armedSale([{ quota: 5 }]),
      atSouth.armedSale([{ quota: 5 }]),
    ]);
    await pay(await reserve(atSouth, ofSouth));
    expect((await atNorth.call('GET', `/v1/sales/${ofSouth.id}`)).status).toBe(404);

    const resume = stop(south.run.postgres.pid!);
    let waiting: Reserved;
    try {
      waiting = await reserve(atSouth, ofSouth);
      const during = await atNorth.armedSale([{ quota: 1 }]);
      for (const sale of [ofNorth, ofNorth, during]) await pay(await reserve(atNorth, sale));
      await untilClean(atNorth, ofNorth, 2);
      expect(await query(northOrders.url, ordersBySale)).toEqual([
        { sale: ofNorth.id, orders: 2 },
        { sale: during.id, orders: 1 },
      ]);
    } finally {
      resume();
    }

    await pay(waiting);
    await untilClean(atSouth, ofSouth, 2);
    expect(await query(south.run.postgres.url, ordersBySale)).toEqual([{ sale: ofSouth.id, orders: 2 }]);
    expect(await query(north.run.postgres.url, `SELECT to_regclass('orders.orders') AS found`)).toEqual([
      { found: null },
    ]);
  });
});

const ordersBySale = 'SELECT sale_id AS sale, count(*)::int AS orders FROM orders.orders GROUP BY 1 ORDER BY 2 DESC';

type Reserved = Awaited<ReturnType<typeof reserve>>;

async function reserve(api: Api, sale: Sale) {
  const buyer = api.buyer();
  const response = await buyer.reserve(sale.id, [{ itemId: sale.items[0]!.id, quantity: 1 }]);
  return { buyer, id: (expectStatus(202, response) as { reservationId: string }).reservationId };
}

async function pay({ buyer, id }: Reserved): Promise<void> {
  await eventually(() => buyer.until(id, ['ORDERED']), patiently);
  await buyer.pay(id);
}

const untilClean = (api: Api, sale: Sale, sold: number) =>
  eventually(async () => {
    expect(await api.audit(sale.id)).toMatchObject({ verdict: 'clean', items: [{ sold, held: 0 }] });
  }, patiently);

/** Freezes a Postgres server with all its processes, because the supervisor would start a killed one again. */
function stop(pid: number): () => void {
  process.kill(pid, 'SIGSTOP');
  const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').split(' ').filter(Boolean).map(Number);
  for (const child of children) process.kill(child, 'SIGSTOP');
  return () => [...children, pid].forEach((one) => process.kill(one, 'SIGCONT'));
}

async function query(url: string, sql: string): Promise<unknown[]> {
  const client = new pg.Client({ connectionString: url });
  await client.connect();
  try {
    return (await client.query(sql)).rows;
  } finally {
    await client.end();
  }
}
