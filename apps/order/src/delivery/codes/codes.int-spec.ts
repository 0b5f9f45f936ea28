import { randomUUID } from 'node:crypto';
import { itemId } from '@floodgate/contracts';
import { eventually } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { CodeOwnerStore } from '../../purchase/codes/code-owner.store.js';
import { pools } from '../../support/fake-pools.js';
import type { OrderHarness, Placed } from '../../support/order-harness.js';
import { itemOf, merchantOf, named, VoucherHarness } from '../../support/voucher-harness.js';

let vouchers: VoucherHarness;
let at: OrderHarness;
beforeAll(async () => {
  vouchers = await VoucherHarness.start();
  at = vouchers.at;
}, 60_000);
afterEach(() => {
  pools.away = false;
});
afterAll(() => vouchers.stop());

const operator = { accountId: 'o-1', roles: ['operator'] };

describe('importing codes', () => {
  it('adds each code once: within a chunk, across chunks, and in later imports', async () => {
    const sale = await vouchers.sale([]);
    expect(await vouchers.import(sale, ['a', 'b', 'a', 'c'])).toMatchObject({ added: 3, duplicates: 1 });
    expect(await vouchers.import(sale, ['c', 'd'])).toMatchObject({ added: 1, duplicates: 1 });
    expect(await vouchers.import(sale, ['a', 'b', 'c', 'd'])).toMatchObject({ added: 0, duplicates: 4 });
    expect(await vouchers.pool(sale)).toMatchObject({
      total: 4,
      free: 4,
      issued: 0,
      onRefund: 'burn',
    });
  });

  it('returns the first response again for a repeated chunk', async () => {
    const sale = await vouchers.sale([]);
    const importId = randomUUID();
    const once = await vouchers.import(sale, ['a', 'b'], { importId });
    expect([
      once,
      await vouchers.import(sale, ['a', 'b'], { importId }),
      await vouchers.import(sale, ['a', 'b'], { importId, chunk: 1 }),
    ]).toMatchObject([
      { added: 2, duplicates: 0, places: [] },
      { added: 2, duplicates: 0, places: [] },
      { added: 0, duplicates: 2, places: [{ codes: 2 }] },
    ]);
  });

  it('stores no code in clear in any table', async () => {
    const canary = `CANARY-${randomUUID()}`;
    const sale = await vouchers.sale([canary]);
    const order = await vouchers.paid(sale);
    expect(await vouchers.fulfilled(order)).toEqual([canary]);
    const tables = await at.database.query<{ name: string }>(
      `SELECT table_name AS name FROM information_schema.tables WHERE table_schema = 'orders'`,
    );
    for (const { name } of tables) {
      const rows = await at.database.query<{ row: string }>(
        `SELECT t::text AS row FROM ${name} t WHERE strpos(t::text, $1) > 0 OR strpos(t::text, $2) > 0`,
        [canary, Buffer.from(canary).toString('hex')],
      );
      expect([name, rows.length]).toEqual([name, 0]);
    }
  });
});

describe('issuing codes', () => {
  it('shows which code belongs to which item, whatever was imported first', async () => {
    const draft = vouchers.draft();
    const [adult] = draft.items;
    const child = { ...adult!, itemId: itemId(draft.saleId, 2), skuId: `${adult!.skuId}-2`, title: 'Child' };
    const sale = await vouchers.sale([], { ...draft, items: [adult!, child] });
    await vouchers.import({ ...sale, items: [child] }, ['for-child']);
    await vouchers.import(sale, ['for-adult']);
    const placed = at.reserved(sale);
    placed.reservation.items = sale.items.map((item) => ({ itemId: item.itemId, quantity: 1 }));
    await at.database.transaction((tx) => at.purchaseService.place(tx, sale.saleId, 0, [placed.reservation]));
    await at.database.transaction((tx) => at.purchaseService.markPaid(tx, sale.saleId, [placed.rid]));
    expect(await vouchers.fulfilled(placed)).toEqual(['for-child', 'for-adult']);
    expect((await vouchers.seen(placed)).items.map(({ title, codes }) => [title, codes])).toEqual([
      ['Voucher', ['for-adult']],
      ['Child', ['for-child']],
    ]);
  });

  it('gives a paid order its own codes, makes it FULFILLED, and shows them only to its owner', async () => {
    const sale = await vouchers.sale(named('code', 3));
    const orders = [await vouchers.paid(sale), await vouchers.paid(sale)];
    const codes = await Promise.all(orders.map((order) => vouchers.fulfilled(order)));
    expect(new Set(codes.flat()).size).toBe(2);
    expect((await vouchers.seen(orders[0]!)).codes).toEqual(codes[0]);
    expect(await at.service.client.request('get-order', { rid: orders[0]!.rid, accountId: 'another' })).toMatchObject({
      ok: false,
      code: 'NOT_FOUND',
    });
    expect(
      await at.service.client.request('get-reservation', { rid: orders[0]!.rid, accountId: orders[0]!.accountId }),
    ).toMatchObject({ value: { state: 'FULFILLED', terminal: true } });
    await eventually(() =>
      expect(
        at.service.heard.filter(
          ({ name, body }) => name === 'order.fulfilled' && 'saleId' in body && body.saleId === sale.saleId,
        ),
      ).not.toHaveLength(0),
    );
  });

  it('refunds an order once and writes its units off if its codes were lost', async () => {
    const sale = await vouchers.sale(named('lost', 3));
    const before = at.provider.refunds.length;
    const orders = [await at.order(sale), await at.order(sale), await at.order(sale)];
    await vouchers.loseCodes(sale, 1);
    for (const order of orders) await vouchers.pay(order);
    await eventually(async () => {
      const states = await Promise.all(orders.map((order) => at.state(order)));
      expect(states.toSorted()).toEqual(['CLOSED out-of-inventory', 'CLOSED out-of-inventory', 'FULFILLED']);
    }, 20_000);
    expect(at.provider.refunds).toHaveLength(before + 2);
    expect(await at.units(sale)).toEqual({ held: 0, sold: 1, free: 7 });
    const closed = (await Promise.all(orders.map((order) => at.row(order)))).find(({ state }) => state === 'CLOSED')!;
    expect(await at.entries(closed)).toEqual(['HOLD', 'SELL', 'BURN']);
    const synced = () =>
      at.service.heard
        .flatMap((heard) => (heard.name === 'sync-stock' ? heard.body.rows : []))
        .filter(({ rid, version }) => rid === closed.rid && version === closed.version);
    // The outbox publishes after the commit.
    await eventually(() => expect(synced()).toMatchObject([{ holds: false, settled: true }]));
  });

  it('keeps a paid order waiting while Redis is down', async () => {
    pools.away = true;
    const order = await vouchers.paid(await vouchers.sale(['patience']));
    await eventually(
      async () =>
        expect(
          await at.database.query('SELECT attempts > 1 AS tried FROM code_claim WHERE rid = $1', [order.rid]),
        ).toEqual([{ tried: true }]),
      20_000,
    );
    expect(
      await at.service.client.request('get-reservation', { rid: order.rid, accountId: order.accountId }),
    ).toMatchObject({ value: { state: 'PAID', terminal: false } });
    expect((await vouchers.seen(order)).codes).toBeUndefined();
    pools.away = false;
    expect(await vouchers.fulfilled(order)).toEqual(['patience']);
  });

  it('issues no code twice after Redis lost data, and loads the pool again', async () => {
    const sale = await vouchers.sale(named('c', 4));
    const early = [await vouchers.paid(sale), await vouchers.paid(sale)];
    const had = (await Promise.all(early.map((order) => vouchers.fulfilled(order)))).flat();
    // Redis has lost data: it has all four codes as free, although two were issued.
    const ids = await vouchers.codeIds(sale);
    pools.items.set(itemOf(sale), { free: [...ids], load: '', upTo: ids.at(-1)! });
    const later = [await vouchers.paid(sale), await vouchers.paid(sale)];
    const got = (await Promise.all(later.map((order) => vouchers.fulfilled(order)))).flat();
    expect([...had, ...got].toSorted()).toEqual(named('c', 4));
    expect(await Promise.all(early.map(async (order) => (await vouchers.seen(order)).codes))).toEqual(
      had.map((code) => [code]),
    );
  });

  it('issues codes that were imported after the pool was empty', async () => {
    const sale = await vouchers.sale(['x']);
    await vouchers.fulfilled(await vouchers.paid(sale));
    await vouchers.import(sale, ['y']);
    expect(await vouchers.fulfilled(await vouchers.paid(sale))).toEqual(['y']);
  });

  it('issues codes that were lost on the way to Redis', async () => {
    const sale = await vouchers.sale(named('z', 2));
    const ids = await vouchers.codeIds(sale);
    pools.items.set(itemOf(sale), { free: [], load: '', upTo: ids.at(-1)! });
    expect(await vouchers.fulfilled(await vouchers.paid(sale))).toHaveLength(1);
  });

  it('gives no codes to an order that is no longer paid, and returns dispensed ones to the pool', async () => {
    pools.away = true;
    const sale = await vouchers.sale(['back']);
    const order = await vouchers.paid(sale);
    await at.database.transaction((tx) => at.orders.startRefunding(tx, sale.saleId, [order.rid], 'sale-withdrawn'));
    pools.away = false;
    await eventually(
      async () =>
        expect(await at.database.query('SELECT state FROM code_claim WHERE rid = $1', [order.rid])).toEqual([
          { state: 'VOID' },
        ]),
      20_000,
    );
    await eventually(() => expect(pools.items.get(itemOf(sale))?.free).toHaveLength(1));
    expect(await vouchers.fulfilled(await vouchers.paid(sale))).toEqual(['back']);
  });
});

describe('the ownership of a code', () => {
  it('goes to the first claimant, by compare-and-set', async () => {
    const sale = await vouchers.sale(['prize']);
    const [codeId] = await vouchers.codeIds(sale);
    const owners = at.service.get(CodeOwnerStore);
    const give = (owner: string) => at.database.transaction((tx) => owners.give(tx, [{ codeId: codeId!, owner }]));
    expect([await give('first'), await give('second')]).toEqual([[{ codeId, owner: 'first' }], []]);
    expect(await owners.ofOwners(at.database, ['first'])).toHaveLength(1);
  });
});

describe('changes to issued codes', () => {
  const refund = (order: Placed) =>
    at.database.transaction((tx) =>
      at.orders.startRefunding(tx, order.saleId, [order.rid], 'sale-withdrawn', ['FULFILLED']),
    );

  it.each([
    ['burn', { free: 0, burned: 1 }],
    ['return', { free: 1, burned: 0 }],
  ] as const)('a refund frees the codes or makes them unusable, as the policy %s says', async (onRefund, counts) => {
    const sale = await vouchers.sale(['back-or-not']);
    expect(
      await at.service.client.request('set-code-policy', {
        actor: merchantOf(sale),
        saleId: sale.saleId,
        itemId: itemOf(sale),
        onRefund,
      }),
    ).toMatchObject({ onRefund });
    const order = await vouchers.paid(sale);
    await vouchers.fulfilled(order);
    await refund(order);
    await eventually(async () => expect(await at.state(order)).toBe('CLOSED sale-withdrawn'), 20_000);
    expect(await vouchers.pool(sale)).toMatchObject({
      ...counts,
      issued: 0,
    });
    expect((await vouchers.seen(order)).codes).toBeUndefined();
    expect(await at.database.query('SELECT event FROM code_event WHERE owner = $1', [order.rid])).toEqual([
      { event: onRefund === 'burn' ? 'burned' : 'returned' },
    ]);
  });

  it('an operator replaces a code: once per idempotency key, with a record of who and why', async () => {
    const draft = vouchers.draft();
    const sale = await vouchers.sale(named('r', 2), { ...draft, items: [{ ...draft.items[0]!, quota: 1 }] });
    const order = await vouchers.paid(sale);
    const [old] = await vouchers.fulfilled(order);
    const request = { actor: operator, rid: order.rid, key: 'k-1', codes: [old!], reason: 'does not scan' };
    const reissue = (change: Partial<typeof request> = {}) =>
      at.service.client.request('reissue-codes', { ...request, ...change });
    const once = await reissue();
    expect(once).toMatchObject({
      ok: true,
      value: { replayed: false, reissued: { replaced: 1, codes: named('r', 2).filter((code) => code !== old) } },
    });
    expect(await reissue()).toMatchObject({
      ok: true,
      value: { replayed: true, reissued: once.ok && once.value.reissued },
    });
    expect(await reissue({ reason: 'another' })).toMatchObject({ code: 'IDEMPOTENCY_KEY_REUSED' });
    expect(await reissue({ key: 'k-2' })).toMatchObject({ code: 'INVALID_TRANSITION' });
    expect(await reissue({ key: 'k-3', codes: [once.ok ? once.value.reissued.codes[0]! : ''] })).toMatchObject({
      code: 'INSUFFICIENT_STOCK',
    });
    expect((await vouchers.seen(order)).codes).toEqual(once.ok && once.value.reissued.codes);
    expect(
      await at.database.query(
        'SELECT event, actor, reason, cardinality(code_ids) AS codes FROM code_event WHERE owner = $1',
        [order.rid],
      ),
    ).toEqual([{ event: 'reissued', actor: 'o-1', reason: 'does not scan', codes: 2 }]);
  });

  it('redeeming is all or nothing, and concurrent requests for one order are serialized', async () => {
    const sale = await vouchers.sale(named('d', 4));
    const placed = at.reserved(sale);
    placed.reservation.items = [{ itemId: itemOf(sale), quantity: 3 }];
    await at.database.transaction((tx) => at.purchaseService.place(tx, sale.saleId, 0, [placed.reservation]));
    await at.database.transaction((tx) => at.purchaseService.markPaid(tx, sale.saleId, [placed.rid]));
    const codes = await vouchers.fulfilled(placed);
    expect(codes).toHaveLength(3);
    const redeem = (some: string[], actor = merchantOf(sale)) =>
      at.service.client.request('redeem-codes', { actor, rid: placed.rid, codes: some });
    expect(await redeem(codes, { ...merchantOf(sale), accountId: 'm-2' })).toMatchObject({ code: 'NOT_FOUND' });
    expect(await redeem([codes[0]!, 'd-none'])).toMatchObject({ code: 'NOT_FOUND' });
    const together = await Promise.all([
      redeem([codes[0]!, codes[1]!]),
      redeem([codes[1]!, codes[2]!]),
      redeem([codes[1]!, codes[0]!]),
    ]);
    expect(together.filter(({ ok }) => ok)).toHaveLength(1);
    expect(together.filter((response) => !response.ok && response.code === 'INVALID_TRANSITION')).toHaveLength(2);
    expect(await vouchers.pool(sale)).toMatchObject({
      redeemed: 2,
      issued: 1,
    });
  });
});
