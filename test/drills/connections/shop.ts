import { spawn, type ChildProcess } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { Api, expectStatus } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import type { Platform } from '../../support/platform.js';

/** What is killed, one after the other, while orders are paid, packed and refunded. */
const victims = ['shop', 'fulfilment', 'gateway', 'shop', 'order', 'fulfilment', 'shop'] as const;
const ordersPerKill = 8;
const patiently = { timeoutMs: 120_000 };

export function shopTests(platformOf: () => Platform): void {
  let platform: Platform;
  let api: Api;
  let shop: ChildProcess;
  const folder = mkdtempSync(path.join(os.tmpdir(), 'floodgate-shop-'));
  const file = path.join(folder, 'shop.sqlite');
  const startShop = (): void => {
    const program = path.resolve(import.meta.dirname, '../../support/shops/fake-shop.ts');
    const place = [platform.run.gatewayUrl.replace(/\/$/, ''), api.as('m-test', 'merchant'), file];
    shop = spawn(process.execPath, ['--no-warnings', program, ...place], { stdio: 'inherit' });
  };
  beforeAll(() => {
    platform = platformOf();
    api = new Api(platform.run);
  });
  afterAll(() => {
    shop?.kill('SIGKILL');
    rmSync(folder, { recursive: true, force: true });
  });

  const pidOf = (name: string): number => platform.run.services.find((service) => service.name === name)!.pid;
  async function kill(name: (typeof victims)[number]): Promise<void> {
    const victim = name === 'shop' ? shop.pid! : pidOf(name);
    process.kill(victim, 'SIGKILL');
    if (name === 'shop') startShop();
    else await eventually(() => expect([0, victim]).not.toContain(pidOf(name)), patiently);
  }

  /** A buyer orders and pays. After a fault, another one does. */
  const order = (sale: { id: string; items: { id: string }[] }): Promise<string> =>
    eventually(async () => {
      const buyer = api.buyer();
      const items = [{ itemId: sale.items[0]!.id, quantity: 1 }];
      const { reservationId: id } = expectStatus(202, await buyer.reserve(sale.id, items));
      await buyer.until(id, ['ORDERED']);
      await buyer.pay(id);
      return id as string;
    }, patiently);

  /** What staff do with an order, by its place in the sequence. */
  const treat = (id: string, index: number): Promise<unknown> =>
    eventually(async () => {
      const options = { token: api.as('m-test', 'merchant'), key: id };
      if (index % 4 === 1)
        expectStatus(
          202,
          await api.call('POST', `/v1/admin/orders/${id}/refund`, {
            ...options,
            body: { reason: 'called', units: 'sell' },
          }),
        );
      if (index % 4 === 2)
        expect(
          expectStatus(200, await api.admin('merchant', 'POST', '/parcels?step=packed', { parcels: [{ orderId: id }] }))
            .invalid,
        ).toBe(0);
      if (index % 4 === 3) {
        const body = { reason: 'scratched', amount: { amount: 50, currency: 'GBP' } };
        expectStatus(202, await api.call('POST', `/v1/admin/orders/${id}/refund`, { ...options, body }));
      }
    }, patiently);

  /** Every paid order of the platform, as staff see it. */
  async function platformsOrders(): Promise<Map<string, unknown>> {
    const orders = new Map<string, unknown>();
    for (let cursor: string | null = ''; cursor !== null;) {
      const page: any = expectStatus(200, await api.admin('merchant', 'GET', `/orders?limit=100${cursor}`));
      for (const one of page.items) orders.set(one.id, one);
      cursor = page.nextCursor && `&cursor=${page.nextCursor}`;
    }
    return orders;
  }
  function shopsOrders(): Map<string, unknown> {
    const database = new DatabaseSync(file, { readOnly: true });
    try {
      const rows = database.prepare('SELECT id, document FROM orders').all();
      return new Map(rows.map((row) => [String(row['id']), JSON.parse(String(row['document']))]));
    } finally {
      database.close();
    }
  }

  it('while both are killed, and while orders are paid, packed and refunded', async () => {
    const sale = await api.armedSale([{ quota: 1_000 }]);
    startShop();
    let made = 0;
    for (const victim of victims) {
      const working = Array.from({ length: ordersPerKill }, async () => treat(await order(sale), made++));
      await kill(victim);
      await Promise.all(working);
    }
    await eventually(async () => {
      const here = shopsOrders();
      const there = await platformsOrders();
      expect(there.size).toBeGreaterThanOrEqual(victims.length * ordersPerKill);
      expect(here).toEqual(there);
    }, patiently);
  }, 600_000);
}
