import { expect } from '@jest/globals';
import { inPostgres } from '../../../tools/local-platform/src/infra/in-servers.js';
import { Api, expectStatus } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import type { Platform } from '../../support/platform.js';
import { freezePostgres } from '../faults/processes.js';

const patiently = { timeoutMs: 120_000 };
type Sale = Awaited<ReturnType<Api['armedSale']>>;

/**
 * Sells in both cells, and freezes the private Postgres of south meanwhile.
 * @param northOrdersUrl the database of north's order service
 */
export async function expectSeparateCells(north: Platform, northOrdersUrl: string, south: Platform): Promise<void> {
  const atNorth = new Api(north.run);
  const atSouth = new Api(south.run);
  const [ofNorth, ofSouth] = await Promise.all([atNorth.armedSale([{ quota: 5 }]), atSouth.armedSale([{ quota: 5 }])]);
  const saleIds = [ofNorth.id, ofSouth.id];
  await pay(await reserve(atSouth, ofSouth));
  expect((await atNorth.call('GET', `/v1/sales/${ofSouth.id}`)).status).toBe(404);

  const resume = freezePostgres(south.run.postgres.pid!);
  let waiting: Reserved;
  try {
    waiting = await reserve(atSouth, ofSouth);
    const during = await atNorth.armedSale([{ quota: 1 }]);
    saleIds.push(during.id);
    for (const sale of [ofNorth, ofNorth, during]) await pay(await reserve(atNorth, sale));
    await untilClean(atNorth, ofNorth, 2);
    expect(await query(northOrdersUrl, ordersBySale, [saleIds])).toEqual([
      { sale: ofNorth.id, orders: 2 },
      { sale: during.id, orders: 1 },
    ]);
  } finally {
    resume();
  }

  await pay(waiting);
  await untilClean(atSouth, ofSouth, 2);
  expect(await query(south.run.postgres.url, ordersBySale, [saleIds])).toEqual([{ sale: ofSouth.id, orders: 2 }]);
  expect(await query(north.run.postgres.url, `SELECT to_regclass('orders.orders') AS found`)).toEqual([
    { found: null },
  ]);
}

const ordersBySale =
  'SELECT sale_id AS sale, count(*)::int AS orders FROM orders.orders WHERE sale_id = ANY($1) GROUP BY 1 ORDER BY 2 DESC';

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

const query = (url: string, statement: string, values: unknown[] = []): Promise<unknown[]> =>
  inPostgres(url, async (client) => (await client.query(statement, values)).rows);
