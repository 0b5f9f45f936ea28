import { randomUUID } from 'node:crypto';
import { eventually, rowsRead } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { pools } from '../../../support/fake-pools.js';
import { itemOf, merchantOf, named, VoucherHarness, type CodeSale } from '../../../support/voucher-harness.js';
import { PassOnUnitsJob } from '../../leftovers/pass-on-units.job.js';
import { CodePoolStore } from '../pool/code-pool.store.js';
import { UnsoldCodeStore } from './unsold-code.store.js';

let vouchers: VoucherHarness;
beforeAll(async () => {
  vouchers = await VoucherHarness.start();
}, 60_000);
afterAll(() => vouchers.stop());

const place = (sale: CodeSale) => ({ saleId: sale.saleId, itemId: itemOf(sale) });
const remove = (sale: CodeSale) =>
  vouchers.at.service.client.request('remove-codes', { actor: merchantOf(sale), ...place(sale), part: 0 });
const move = (from: CodeSale, to: CodeSale) =>
  vouchers.at.service.client.request('move-codes', {
    actor: merchantOf(from),
    from: place(from),
    to: place(to),
    part: 0,
  });

describe('codes that no buyer has', () => {
  it('can be removed and imported again, except as many as open orders can need', async () => {
    const sale = await vouchers.sale(named('r', 5));
    const [had] = await vouchers.fulfilled(await vouchers.paid(sale));
    const open = await vouchers.at.order(sale);
    expect(await remove(sale)).toEqual({ removed: 0, isDone: true });
    await vouchers.close(sale);
    expect(await remove(sale)).toEqual({ removed: 3, isDone: true });
    expect(await vouchers.pool(sale)).toMatchObject({ total: 2, free: 1, issued: 1 });
    expect(await vouchers.import(sale, named('r', 5))).toMatchObject({ added: 3, duplicates: 2 });
    expect((await vouchers.seen(open)).state).toBe('ORDERED');
    const got = await vouchers.fulfilled(await vouchers.pay(open));
    expect(got).not.toEqual([had]);
  });

  it('can be moved to the next sale, and are sold only there', async () => {
    const ended = await vouchers.sale(named('m', 4));
    const [had] = await vouchers.fulfilled(await vouchers.paid(ended));
    await vouchers.at.database.query('UPDATE sale SET armed = true WHERE sale_id = $1', [ended.saleId]);
    const next = await vouchers.sale([], vouchers.draft(ended.merchantId));
    await vouchers.close(ended);
    expect(await move(ended, next)).toEqual({ moved: 3, isDone: true });
    expect(pools.items.get(itemOf(ended))?.free).toEqual([]);
    expect([await vouchers.pool(ended), await vouchers.pool(next)]).toMatchObject([
      { free: 0, issued: 1 },
      { free: 3, issued: 0 },
    ]);
    const codes = await vouchers.fulfilled(await vouchers.paid(next));
    expect(named('m', 4).filter((code) => code !== had)).toContain(codes[0]);
    await eventually(() =>
      expect(
        vouchers.at.service.heard.flatMap((heard) =>
          heard.name === 'admin.acted' && heard.body.accountId === ended.merchantId ? [heard.body] : [],
        ),
      ).toContainEqual(
        expect.objectContaining({
          action: 'move-codes',
          subject: itemOf(ended),
          after: { from: ended.saleId, to: place(next), firstPart: 3 },
        }),
      ),
    );
  });

  it('are listed in pages without reading the rest of the pool or older codes, with and without statistics', async () => {
    const { database } = vouchers.at;
    const sale = vouchers.draft();
    for (const draft of [vouchers.draft(), sale])
      for (const chunk of ['a', 'b', 'c']) await vouchers.import(draft, named(chunk, 1_000));
    const page = (after: number, limit: number) =>
      new CodePoolStore(database).freePage(sale.saleId, itemOf(sale), after, limit);
    const all = await page(0, 5_000);
    expect([all.length, all]).toEqual([3_000, all.toSorted((a, b) => a - b)]);
    const readForTwoPages = async () => {
      const read = await rowsRead(database, async () => {
        expect(await page(0, 100)).toEqual(all.slice(0, 100));
        expect(await page(all[999]!, 100)).toEqual(all.slice(1_000, 1_100));
      });
      return read.get('merchant_code');
    };
    // Each code counts twice, as an index entry and as a row.
    expect(await readForTwoPages()).toBeLessThan(600);
    await database.query('ANALYZE code, merchant_code, code_pool');
    expect(await readForTwoPages()).toBeLessThan(600);
  });

  it('are taken without reading the rest of the pool or newer codes, with and without statistics', async () => {
    const { database, service } = vouchers.at;
    const from = vouchers.draft();
    for (const draft of [from, vouchers.draft()])
      for (const chunk of ['a', 'b', 'c']) await vouchers.import(draft, named(chunk, 1_000));
    const entriesRead = () =>
      database.transaction(async (tx) => {
        const sql = `SELECT sum(pg_stat_get_xact_tuples_returned(indexrelid))::int AS entries FROM pg_index
          WHERE indrelid = 'merchant_code'::regclass`;
        const readSoFar = async () => (await tx.query<{ entries: number }>(sql))[0]!.entries;
        const before = await readSoFar();
        expect(await service.get(UnsoldCodeStore).take(tx, { ...place(from), limit: 100 })).toHaveLength(100);
        return (await readSoFar()) - before;
      });
    // Each code is counted, locked and deleted, and the next part passes its entry once more.
    expect(await entriesRead()).toBeLessThan(600);
    await database.query('ANALYZE code, merchant_code, code_pool');
    expect(await entriesRead()).toBeLessThan(600);
  });

  it('stay with the free units while anyone is on the waitlist', async () => {
    const closed = await vouchers.sale(named('w', 12));
    const next = await vouchers.sale([], vouchers.draft(closed.merchantId));
    const run = (sql: string) => vouchers.at.database.query(sql, [closed.saleId]);
    await run(
      `UPDATE sale SET closes_at_ms = extract(epoch FROM now()) * 1000 - 1, winners_window_seconds = 60 WHERE sale_id = $1`,
    );
    await run(
      `INSERT INTO queue (sale_id, draw_lead_ms, draw_at_ms, priced_version, phase) VALUES ($1, 0, 0, 9, 'over')`,
    );
    await run(`INSERT INTO queue_demand (sale_id, item_id, block, entries) VALUES ($1, '', -1, 1)`);
    expect(await move(closed, next)).toEqual({ moved: 2, isDone: true });
    await run(`UPDATE sale SET state = 'ENDED' WHERE sale_id = $1`);
    expect(await move(closed, next)).toEqual({ moved: 10, isDone: true });
  });

  it('stay the same codes with their PINs, which a till takes with or without them', async () => {
    const cards = ['a', 'b'].map((name) => ({ code: `${name} PIN card`, pin: '4711' }));
    const ended = await vouchers.sale(cards);
    const next = await vouchers.sale([], vouchers.draft(ended.merchantId));
    await vouchers.close(ended);
    await move(ended, next);
    expect(
      await vouchers.import(
        next,
        cards.map(({ code }) => code),
      ),
    ).toMatchObject({ added: 0, duplicates: 2 });
    const [one] = await vouchers.fulfilled(await vouchers.paid(next));
    const [other] = await vouchers.fulfilled(await vouchers.paid(next));
    expect([one, other].sort((a, b) => a!.localeCompare(b!))).toEqual(['a PIN card PIN 4711', 'b PIN card PIN 4711']);
    const till = (code: string) =>
      vouchers.at.service.client.request('redeem-at-till', { actor: merchantOf(next), codes: [code] });
    expect(await till(one!.replace('4711', '1'))).toMatchObject({ code: 'NOT_FOUND' });
    expect([await till(one!), await till(other!.replace(' PIN 4711', ''))]).toMatchObject([{ ok: true }, { ok: true }]);
  });

  it('are not imported again if the released version has moved them with their PIN', async () => {
    const sale = await vouchers.sale(['card PIN 4711']);
    expect(await vouchers.import(sale, [{ code: 'card', pin: '4711' }])).toMatchObject({ added: 0, duplicates: 1 });
  });

  it('go to the next session of an activity with their units', async () => {
    const activity = { id: randomUUID(), title: 'Hours' };
    const draft = vouchers.draft();
    const later = vouchers.draft();
    const ended = await vouchers.at.sale({ ...draft, activity, opensAtMs: Date.now() - 10_000 });
    await vouchers.import(ended, named('s', 8));
    await vouchers.fulfilled(await vouchers.paid(ended));
    const items = later.items.map((item) => ({ ...item, skuId: draft.items[0]!.skuId }));
    const next = await vouchers.at.sale({
      ...later,
      merchantId: draft.merchantId,
      items,
      activity,
      leftoversFrom: ended.saleId,
    });
    const { database } = vouchers.at;
    await database.query('UPDATE sale SET armed = true WHERE activity_id = $1', [activity.id]);
    await database.query('UPDATE sale SET closes_at_ms = opens_at_ms + 1, stock_freed = true WHERE sale_id = $1', [
      ended.saleId,
    ]);
    const job = vouchers.at.service.get(PassOnUnitsJob);
    for (let runs = 0; runs < 2; runs++) await job.run(new AbortController().signal);
    // Of the 10 units, 1 is sold, and 2 have no code.
    expect(await vouchers.at.units(next)).toMatchObject({ free: 17 });
    expect([await vouchers.pool(ended), await vouchers.pool(next)]).toMatchObject([{ free: 0 }, { free: 7 }]);
  });

  it('are moved once if the released version has stored them twice', async () => {
    const drafts = [vouchers.draft()];
    drafts.push(vouchers.draft(drafts[0]!.merchantId), vouchers.draft(drafts[0]!.merchantId));
    const [first, second, next] = drafts as [CodeSale, CodeSale, CodeSale];
    for (const draft of [first, second]) {
      await vouchers.importOld(draft, ['twice']);
      await vouchers.close(await vouchers.at.sale({ ...draft }));
    }
    expect(await move(first, next)).toMatchObject({ moved: 0 });
    expect(await move(second, next)).toMatchObject({ moved: 1 });
    expect(await vouchers.pool(next)).toMatchObject({ total: 1, free: 1 });
  });
});

describe('a sale that is open', () => {
  /** One unit is on sale, and one comes in a later wave. */
  async function withWave(codes: number) {
    const draft = vouchers.draft();
    const waves = [0, 300_000].map((afterMs) => ({ afterMs, units: 1 }));
    const sale = await vouchers.at.sale({
      ...draft,
      items: [{ ...draft.items[0]!, quota: 2, waves }],
    });
    await vouchers.at.database.query('UPDATE sale SET armed = true WHERE sale_id = $1', [sale.saleId]);
    await vouchers.import(sale, named('all', codes));
    return sale;
  }
  const actor = { accountId: 'operator', roles: ['operator'] };

  it('keeps the codes of its units, also of later waves, and gets no unit without one', async () => {
    const sale = await withWave(4);
    const add = (delta: number) =>
      vouchers.at.service.client.request('change-stock', {
        actor,
        ...place(sale),
        delta,
        reason: 'more',
        key: randomUUID(),
        nowMs: Date.now(),
      });
    expect(await add(3)).toMatchObject({ code: 'INSUFFICIENT_STOCK', extra: { available: 2 } });
    expect(await add(1)).toMatchObject({ ok: true });
    expect(await remove(sale)).toMatchObject({ removed: 1 });
  });

  it('does not use the code of a later wave for a replacement, or for a refunded unit', async () => {
    const { at } = vouchers;
    const sale = await withWave(2);
    const order = await vouchers.paid(sale);
    const reissue = {
      actor,
      rid: order.rid,
      key: randomUUID(),
      codes: await vouchers.fulfilled(order),
      reason: 'leaked',
    };
    expect(await at.service.client.request('reissue-codes', reissue)).toMatchObject({ code: 'INSUFFICIENT_STOCK' });
    await at.database.transaction((tx) =>
      at.purchaseService.ending.begin(tx, sale.saleId, [order.rid], 'refunded-by-staff'),
    );
    await at.database.transaction((tx) =>
      at.purchaseService.closeOrders(tx, sale.saleId, [order.rid], 'cancelled-by-buyer'),
    );
    expect((await at.entries(order)).at(-1)).toMatch(/^BURN/);
  });
});
