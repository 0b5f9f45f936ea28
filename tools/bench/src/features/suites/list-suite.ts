import { randomBytes } from 'node:crypto';

import { requestOf } from '@floodgate/contracts/api';
import { job, linear, read, type Suite } from '../feature.js';
import { goods, numbers, unique, type Shop } from '../shop.js';

/** A voucher item of a draft. */
type Pool = { id: string; itemId: string };

async function emptyPool(shop: Shop): Promise<Pool> {
  const price = { amount: 1_000, currency: 'EUR' };
  const voucher = {
    skuId: unique('cinema'),
    title: 'Cinema ticket',
    kind: 'voucher',
    price,
    quota: shop.size,
  } as const;
  const { id, items } = await shop.draft({ items: [voucher] });
  return { id, itemId: items[0]!.id };
}

const newCode = (): string => randomBytes(8).toString('hex').toUpperCase();
const csvOf = (head: string, rows: readonly string[]): string => [head, ...rows].join('\n');
const importCodes = (shop: Shop, path: Pool, codes: readonly string[]) =>
  shop.fetch('merchant', requestOf('importCodes', { path }), csvOf('code', codes));

export const lists: Suite<{ pool: Pool }> = {
  name: 'lists',
  unit: 'voucher codes or guests',
  sizes: [10_000, 100_000],
  async build(shop) {
    const pool = await emptyPool(shop);
    const codes = numbers(shop.size).map(newCode);
    await importCodes(shop, pool, codes);
    return { pool };
  },
  features: [
    read('merchant', 'getCodePool', linear, ({ pool }) => ({ path: pool })),
    read('merchant', 'getPreflight', linear, ({ pool }) => ({ path: { id: pool.id } })),
    job('importCodes', linear, async ({ shop }) => {
      const pool = await emptyPool(shop);
      const codes = numbers(shop.size).map(newCode);
      return () => importCodes(shop, pool, codes);
    }),
    job('moveCodes', linear, async ({ shop, pool }) => {
      const target = await emptyPool(shop);
      const input = { path: { ...pool }, body: { to: { saleId: target.id, itemId: target.itemId } } };
      Object.assign(pool, target); // The next round finds the codes there.
      return () => shop.until('the move', async () => (await shop.as('merchant').call('moveCodes', input)).isDone, 0);
    }),
    job('importAudience', linear, async ({ shop }) => {
      const { id } = await shop.draft({ audience: { accounts: [] }, items: goods(10, 50) });
      const guests = csvOf(
        'account',
        numbers(shop.size).map((nth) => shop.accountOf(nth)),
      );
      return () => shop.fetch('merchant', requestOf('importAudience', { path: { id } }), guests);
    }),
  ],
};
