/**
 * @seconds 150
 * @alone Its crowd takes all the CPU time that it can get.
 */
import { DatabaseSync } from 'node:sqlite';
import { mapAtOnce } from '@floodgate/platform/load';
import { freePort } from '@floodgate/platform/ports';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import {
  bookDifferences,
  unitsIn,
  type ShopBooks,
  type ShopOrder,
} from '../../../tools/scenario/src/verdict/shop-books.js';
import { Api, expectStatus } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import { startPlatform, type Platform } from '../../support/platform.js';
import { Project } from '../client/project.js';
import { OwnShop } from './own-shop.js';
import { patiently, RushingCustomer } from './rushing-customer.js';

const customers = 20_000;
const units = 500;
const customersAtOnce = 64;
/** The crowd comes in waves, and each wave meets one of these kills. A number is one of the shop's servers. */
const kills = [
  ['order'],
  [0],
  ['gateway'],
  [1],
  ['seckill'],
  ['promotion', 0],
  ['order', 1],
  ['gateway', 'seckill'],
] as const;
const timeoutMs = 900_000;

const project = Project.besideExamples();
const databaseFile = project.path('shop.sqlite');
const shops: OwnShop[] = [];
let platform: Platform;
let api: Api;
let saleId: string;
let sku: string;
let settings: Record<string, string>;

beforeAll(async () => {
  await project.installLockfile('examples/own-shop');
  await project.run('npm', ['run', 'build']);
  platform = await startPlatform();
  api = new Api(platform.run);
  // If both servers place an order, and only the refused one survives to note its answer, the order has to expire.
  const terms = { firstCome: true, payment: 'shop', paymentWindowSeconds: 45, limits: { perAccount: 2 } };
  const sale = await api.armedSale([{ quota: units }], { ...terms, closesAt: new Date(Date.now() + timeoutMs) });
  [saleId, sku] = [sale.id, sale.items[0]!.skuId];
  const key = await api.admin('merchant', 'POST', '/keys', { name: 'Order system', rights: ['place-orders'] });
  settings = {
    FLOODGATE_URL: platform.run.gatewayUrl,
    FLOODGATE_KEY: expectStatus(201, key).secret,
    WEBHOOK_SECRET: 'unused',
    SALE_ID: saleId,
    DATABASE_FILE: databaseFile,
  };
  while (shops.length < 2) {
    shops.push(new OwnShop(project, await freePort()));
    await shops.at(-1)!.start(settings);
  }
}, timeoutMs);
afterAll(async () => {
  await Promise.all([...shops.map((shop) => shop.kill()), platform?.stop()]);
  project.remove();
});

it(
  "promise: whatever is repeated, reordered or killed, each unit is sold once, and the shop's books equal ours",
  async () => {
    const waveSize = customers / kills.length;
    let holders: RushingCustomer[] = [];
    for (const [wave, victims] of kills.entries())
      holders = await playWave(wave * waveSize, waveSize, holders, victims);
    await mapAtOnce(holders, customersAtOnce, (holder) => holder.finish());
    await sellTheRest();

    await eventually(async () => {
      const audit = await api.audit(saleId);
      expect(audit).toMatchObject({ verdict: 'clean', items: [{ sold: units, available: 0, held: 0, burned: 0 }] });
    }, patiently);
    const orders = await readOrders();
    expect(bookDifferences(readBooks(), orders, units)).toEqual([]);
    expect(readBooks().size).toBeGreaterThanOrEqual(customers);
    // Units came back and were sold again, also while processes were being killed.
    expect(orders.length).toBeGreaterThan(2 * units);
  },
  timeoutMs,
);

/**
 * Newcomers order while the holders from the previous wave pay, cancel and return. The kill comes early, while units change hands.
 * @returns the newcomers who now hold units
 */
async function playWave(
  first: number,
  size: number,
  holders: RushingCustomer[],
  victims: readonly (string | number)[],
): Promise<RushingCustomer[]> {
  const newcomers = Array.from({ length: size }, (_, at) => new RushingCustomer(shops, first + at));
  const killAt = Math.floor(units / 4);
  const isHolding = await mapAtOnce([...newcomers.entries()], customersAtOnce, async ([at, newcomer]) => {
    if (at === killAt) await Promise.all(victims.map(killAndRestart));
    await holders[at]?.finish();
    return newcomer.order(sku);
  });
  return newcomers.filter((_, at) => isHolding[at]);
}

async function killAndRestart(victim: string | number): Promise<void> {
  if (typeof victim === 'number') {
    await shops[victim]!.kill();
    return shops[victim]!.start(settings);
  }
  const service = () => platform.run.services.find(({ name }) => name === victim)!;
  const { pid } = service();
  process.kill(pid, 'SIGKILL');
  await eventually(async () => {
    expect(service().pid).not.toBe(pid);
    expect((await fetch(`${service().internalUrl}/readyz`)).status).toBe(200);
  }, patiently);
}

/** Latecomers buy whatever is free by the shop's books. */
async function sellTheRest(): Promise<void> {
  let nth = customers;
  await eventually(async () => {
    const length = Math.max(0, units - unitsIn(readBooks()));
    const latecomers = Array.from({ length }, () => new RushingCustomer(shops, nth++, 'keeps'));
    await mapAtOnce(latecomers, customersAtOnce, async (one) => (await one.order(sku)) && one.finish());
    expect(unitsIn(readBooks())).toBe(units);
  }, patiently);
}

function readBooks(): ShopBooks {
  const database = new DatabaseSync(databaseFile, { readOnly: true, timeout: 10_000 });
  const sql = `SELECT number, iif(state = 'sold', quantity - refundedQuantity, 0) AS units,
    iif(state = 'sold', price * quantity - refundedAmount, 0) AS amount FROM orders_with_refunds`;
  const rows = database.prepare(sql).all() as { number: string; units: number; amount: number }[];
  database.close();
  return new Map(rows.map(({ number, ...kept }) => [number, kept]));
}

async function readOrders(): Promise<ShopOrder[]> {
  const read = async (route: string) => expectStatus(200, await api.admin('merchant', 'GET', route));
  const ids: string[] = [];
  for (let cursor: string | null = ''; cursor !== null;) {
    const page = await read(`/sales/${saleId}/orders?limit=100${cursor && `&cursor=${encodeURIComponent(cursor)}`}`);
    ids.push(...page.items.map(({ id }: { id: string }) => id));
    cursor = page.nextCursor ?? null;
  }
  return mapAtOnce(ids, 16, (id) => read(`/orders/${id}`));
}
