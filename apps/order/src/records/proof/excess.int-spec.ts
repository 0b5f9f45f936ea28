import { spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import type { SaleDocument } from '@floodgate/contracts';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { addMoves, type NewMove } from '../../purchase/order/order-lines.store.js';
import { HandOver } from '../../stock/leftovers/hand-over.js';
import { StockRecorder } from '../../stock/stock-change/stock-recorder.js';
import type { OrderHarness, Placed } from '../../support/order-harness.js';
import { exportableSale, payOrder, SaleExportHarness } from '../../support/sale-export-harness.js';
import { compare } from '../reconcile/compare.js';
import { PostgresRecordsStore } from '../reconcile/postgres-records.store.js';
import path from 'node:path';

let harness: SaleExportHarness;
let at: OrderHarness;
beforeAll(async () => {
  harness = await SaleExportHarness.start();
  ({ at } = harness);
}, 60_000);
afterAll(() => harness.stop());

/** What the audit and the verifier say of a sale. */
async function evaluated(saleId: string): Promise<{ oversold: number; findings: string }> {
  const postgres = (await at.service.get(PostgresRecordsStore).read(saleId))!;
  const { oversold } = compare({ postgres, redis: 'unreachable', book: 'unreachable', messages: 0, relay: 0 });
  return { oversold, findings: await harness.findingsOf(await harness.exported(saleId)) };
}
const right = { oversold: 0, findings: '' };

const move = ({ saleId, rid, reservation }: Placed, what: Omit<NewMove, 'rid' | 'items'>) =>
  at.database.transaction((tx) => addMoves(tx, saleId, [{ rid, items: reservation.items, ...what }]));
const ship = (placed: Placed) => move(placed, { kind: 'out', cause: 'parcel' });

describe('units that have left', () => {
  it('are right if they stay held or sold, or are written off, or if their parcel was taken back', async () => {
    const { open, paid, burned, refunded } = await exportableSale(at);
    for (const placed of [open, paid, burned, refunded]) await ship(placed);
    await move(refunded, { kind: 'undone', cause: 'parcel', undoes: 1 });
    expect(await evaluated(paid.saleId)).toEqual(right);
  });

  it.each(['refunded', 'closed'] as const)('are oversold if their order is %s, and holds no unit', async (state) => {
    const placed = (await exportableSale(at))[state];
    await ship(placed);
    const findings = expect.stringContaining(`oversold: the buyer of order ${placed.rid} has 1 of`);
    expect(await evaluated(placed.saleId)).toEqual({ oversold: 1, findings });
  });

  it('can be taken back from the shop that delivers them', async () => {
    const { refunded } = await exportableSale(at);
    await move(refunded, { kind: 'out', cause: 'shop' });
    await move(refunded, { kind: 'undone', cause: 'shop', undoes: 1 });
    expect(await evaluated(refunded.saleId)).toEqual(right);
  });

  it('cannot be taken back after a hand-over', async () => {
    const { paid } = await exportableSale(at);
    await move(paid, { kind: 'out', cause: 'receipt' });
    await move(paid, { kind: 'undone', cause: 'parcel', undoes: 1 });
    expect((await evaluated(paid.saleId)).findings).toContain('that was not on its way');
  });
});

it('the verifier finds a merchant who keeps the money of units that were refunded by item', async () => {
  const placed = await at.order(await at.sale());
  await payOrder(at, placed);
  await move(placed, { kind: 'dropped', cause: 'refund' });
  expect((await evaluated(placed.saleId)).findings).toMatch(/has given up units for \d+, and only 0 went back/);
});

describe('two sessions of an activity', () => {
  async function sessions(): Promise<[SaleDocument, SaleDocument]> {
    const first = await at.sale({ activity: { id: randomBytes(5).toString('hex'), title: 'Hours' } }, 2);
    const saleId = randomBytes(5).toString('hex');
    const second = await at.sale({
      saleId,
      activity: first.activity!,
      items: [{ ...first.items[0]!, itemId: `${saleId}-1` }],
    });
    await at.database.query('UPDATE sale SET stock_freed = true WHERE sale_id = $1', [first.saleId]);
    const moves = [{ from: { ...first.items[0]!, saleId: first.saleId, lanes: 1 }, toItemId: `${saleId}-1` }];
    await at.service.get(HandOver).carryOut(second, { moves, dueAtMs: new Map() });
    expect(await at.units(second)).toMatchObject({ free: 4 });
    return [first, second];
  }

  it('are right if the units that enter one have left the other', async () => {
    for (const { saleId } of await sessions()) expect(await evaluated(saleId)).toEqual(right);
  });

  it('are both oversold if units enter one and stay in the other, also if the export denies it', async () => {
    const [first, { saleId, items }] = await sessions();
    const change = { saleId, itemId: items[0]!.itemId, rid: `${saleId}.twice`, lane: 0, delta: 2 };
    const left = { accountId: 'platform', reason: 'left', otherSaleId: first.saleId };
    await at.database.transaction((tx) => at.service.get(StockRecorder).add(tx, { ...change, ...left }, 1));
    const wrong = { oversold: 2, findings: expect.stringContaining('oversold: 2 more units entered a session') };
    expect([await evaluated(first.saleId), await evaluated(saleId)]).toEqual([wrong, wrong]);

    const dir = await harness.exported(saleId);
    const file = path.join(dir, 'passes.ndjson');
    writeFileSync(file, readFileSync(file, 'utf8').replace('"unitsThere":0', '"unitsThere":-2'));
    const withFirst = await harness.verify(dir, '--with', await harness.exported(first.saleId));
    expect(withFirst).toEqual({ code: 1, text: wrong.findings });
  });
});

it('the verifier also checks if it is called through a symbolic link', () => {
  const link = path.join(harness.genuine, 'link.mjs');
  symlinkSync(path.resolve(import.meta.dirname, '../../../../../tools/verify.mjs'), link);
  const { status, stderr } = spawnSync(process.execPath, [link, path.dirname(harness.genuine)], { encoding: 'utf8' });
  expect([status, stderr]).toEqual([2, expect.stringContaining('cannot verify')]);
});

describe('the export of a sale with limits', () => {
  it('lets the verifier count all spellings of a mailbox as one person', async () => {
    const sale = await at.sale({ limits: { perAccount: 2, perIp: null } });
    const spellings = ['annlee@gmail.com', 'Ann.Lee+2@gmail.com'].map((one) => at.reserved(sale, one).reservation);
    await at.database.transaction((tx) => at.purchaseService.place(tx, sale.saleId, 0, spellings));
    const from = await harness.exported(sale.saleId);
    expect(await harness.findingsOf(from)).toBe('');
    const forged = harness.forged(({ certificate }) => void (certificate['policy'].limits.perAccount = 1), { from });
    expect(await harness.findingsOf(forged)).toMatch(/an account has 2 units of the sale, 1 are allowed$/);
  });

  it('states the limit of a product, and the verifier finds a buyer with two of its sizes', async () => {
    const saleId = 'twoSizes00';
    const shoe = {
      title: 'Runner',
      product: 'Runner',
      productLimit: 1,
      perAccount: null,
      kind: 'goods',
      quota: 5,
    } as const;
    const items = [1, 2].map((size) => ({
      ...shoe,
      itemId: `${saleId}-${size}`,
      skuId: `R-${size}`,
      imageUrl: null,
      price: 250,
      listPrice: null,
    }));
    const sale = await at.sale({ saleId, items });
    for (const item of items) await at.order({ ...sale, items: [item] });
    const from = await harness.exported(saleId);
    expect(JSON.parse(readFileSync(path.join(from, 'certificate.json'), 'utf8'))).toMatchObject({
      policy: { limits: { products: [{ limit: 1, itemIds: [`${saleId}-1`, `${saleId}-2`] }] } },
    });
    expect(await harness.findingsOf(from)).toBe('');
    const forged = harness.forged(({ orders: [first, second] }) => void (second!['account'] = first!['account']), {
      from,
    });
    expect(await harness.findingsOf(forged)).toBe(
      `limit passed at entry 4: an account has 2 units of the product of ${saleId}-1, 1 are allowed`,
    );
  });
});
