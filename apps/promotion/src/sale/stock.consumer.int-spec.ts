import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { Actor, ChangedItem, MessageBody, SaleView } from '@floodgate/contracts';
import { eventually, startService, type RunningService } from '@floodgate/platform/testing';
import { AppModule } from '../app.module.js';
import { auditEntriesAbout } from '../support/audit-entries-about.js';
import { saleInput } from '../support/sale-samples.js';
import { copiedContent } from './draft/new-draft.js';
import { SaleStore } from './sale.store.js';

const merchant: Actor = { accountId: 'merchant-1', roles: ['merchant'] };
const approver: Actor = { accountId: 'approver-1', roles: ['approver'] };

let service: RunningService;
beforeAll(async () => {
  service = await startService((urls) => AppModule.with(urls));
}, 60_000);
afterAll(() => service.stop());

async function approved(): Promise<SaleView> {
  const input = saleInput({
    opensAt: new Date(Date.now() - 1_000).toISOString(),
    closesAt: new Date(Date.now() + 600_000).toISOString(),
  });
  const made = await service.client.request('create-sale', { actor: merchant, input });
  if (!made.ok) throw new Error(made.detail);
  for (const [action, actor] of [
    ['submit', merchant],
    ['approve', approver],
  ] as const) {
    expect(
      await service.client.request('move-sale', {
        actor,
        saleId: made.value.id,
        action,
        reason: null,
        nowMs: Date.now(),
      }),
    ).toMatchObject({ ok: true });
  }
  return made.value;
}

const change = (sale: SaleView, changes: Partial<ChangedItem>): MessageBody<'stock.changed'> => ({
  saleId: sale.id,
  changeId: randomUUID(),
  items: [{ itemId: sale.items[0]!.id, stockVersion: 1, quota: 7, quotaBefore: 5, ...changes }],
  accountId: 'operator-1',
  reason: 'found more',
  atMs: Date.now(),
});
const logged = async (saleId: string) =>
  (await auditEntriesAbout(service, saleId))
    .filter(({ action }) => action === 'change-stock')
    .map(({ accountId: account, reason, before, after }) => ({ account, reason, before, after }));
const quotaOf = async (saleId: string) => {
  const sale = await service.client.request('get-sale', { actor: approver, saleId, nowMs: Date.now() });
  return sale.ok && sale.value.items[0]!.quota;
};

it('a changed quota is shown and published, and the audit log shows once who changed it and why', async () => {
  const sale = await approved();
  const first = change(sale, {});
  for (const message of [first, first]) await service.publisher.publish('stock.changed', message);
  await eventually(async () => expect(await quotaOf(sale.id)).toBe(7));
  await service.publisher.publish('stock.changed', change(sale, { stockVersion: 2, quota: 4, quotaBefore: 7 }));
  await eventually(async () => expect(await quotaOf(sale.id)).toBe(4));
  const itemId = sale.items[0]!.id;
  expect(await logged(sale.id)).toEqual([
    {
      account: 'operator-1',
      reason: 'found more',
      before: { stock: { itemId, quota: 5, stockVersion: 0 } },
      after: { stock: { itemId, quota: 7, stockVersion: 1 } },
    },
    {
      account: 'operator-1',
      reason: 'found more',
      before: { stock: { itemId, quota: 7, stockVersion: 1 } },
      after: { stock: { itemId, quota: 4, stockVersion: 2 } },
    },
  ]);
  const { sales } = await service.client.request('list-published', { cursor: null });
  expect(sales.find(({ saleId }) => saleId === sale.id)!.items[0]).toMatchObject({ quota: 4, stockVersion: 2 });
});

it('changes that arrive out of order are all logged, and the newest one applies', async () => {
  const sale = await approved();
  await service.publisher.publish('stock.changed', change(sale, { stockVersion: 2, quota: 9, quotaBefore: 7 }));
  await eventually(async () => expect(await quotaOf(sale.id)).toBe(9));
  await service.publisher.publish('stock.changed', change(sale, { stockVersion: 1, quota: 7 }));
  await eventually(async () => expect(await logged(sale.id)).toHaveLength(2));
  expect(await quotaOf(sale.id)).toBe(9);
});

it('a change of several items is one entry in the audit log', async () => {
  const sale = await approved();
  const items = sale.items.map(({ id }) => ({ itemId: id, stockVersion: 1, quota: 7, quotaBefore: 5 }));
  await service.publisher.publish('stock.changed', { ...change(sale, {}), items });
  await eventually(async () => expect(await quotaOf(sale.id)).toBe(7));
  expect(await logged(sale.id)).toMatchObject([{ after: { stocks: [{ quota: 7 }, { quota: 7 }] } }]);
});

it('a copy of the sale has the planned quota, without units that were left of an earlier session', async () => {
  const sale = await approved();
  await service.publisher.publish('stock.changed', change(sale, { received: 2 }));
  await eventually(async () => expect(await quotaOf(sale.id)).toBe(7));
  const copy = await service.client.request('copy-sale', {
    actor: { accountId: sale.merchantId, roles: ['merchant'] },
    saleId: sale.id,
    opensAt: '2090-01-01T00:00:00.000Z',
    closesAt: '2090-01-02T00:00:00.000Z',
    units: 'planned',
    keepExclusions: false,
  });
  expect(copy).toMatchObject({ ok: true, value: { items: [{ quota: 5 }, {}] } });
});

it('a pulled product is shown and logged, and a copy gets none of its units', async () => {
  const sale = await approved();
  await service.publisher.publish('stock.changed', { ...change(sale, { pulled: true }), action: 'pull-product' });
  await eventually(async () => expect(await quotaOf(sale.id)).toBe(7));
  const published = await service.client.request('get-published', { saleId: sale.id });
  expect(published.sale?.items[0]?.pulled).toBe(true);
  expect(await auditEntriesAbout(service, sale.id)).toContainEqual(expect.objectContaining({ action: 'pull-product' }));
  const times = {
    opensAt: new Date(Date.now() + 3_600_000).toISOString(),
    closesAt: new Date(Date.now() + 7_200_000).toISOString(),
  };
  const copy = copiedContent((await service.get(SaleStore).find(sale.id))!, times);
  expect(copy.ok && copy.value.items[0]!.quota).toBe(0);
});
