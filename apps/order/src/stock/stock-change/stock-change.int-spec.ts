import { randomUUID } from 'node:crypto';
import { stockAccount, type RequestOf, type SaleDocument } from '@floodgate/contracts';
import { sqlState } from '@floodgate/platform';
import { callOf, eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { fakeLanes, FakeSeckill } from '../../support/fake-seckill.js';
import { OrderHarness } from '../../support/order-harness.js';
import { changeId } from './stock-change.store.js';

let at: OrderHarness;
beforeAll(async () => {
  at = await OrderHarness.start();
  await at.withSeckill(FakeSeckill);
}, 60_000);
afterAll(() => at.stop());

/** An armed sale of ten units, which Redis has loaded. */
async function armed(changes: Partial<SaleDocument> = {}): Promise<SaleDocument> {
  const sale = await at.sale({ state: 'ARMED', ...changes });
  fakeLanes.set(sale.saleId, {
    allotments: new Map([[sale.items[0]!.itemId, 10]]),
    rows: new Map(),
    relayLength: 0,
  });
  return sale;
}

const lane = (sale: SaleDocument) => fakeLanes.get(sale.saleId)!;
const change = (sale: SaleDocument, delta: number, changes: Partial<RequestOf<'change-stock'>> = {}) =>
  at.service.client.request(
    'change-stock',
    {
      actor: { accountId: 'operator', roles: ['operator'] },
      saleId: sale.saleId,
      itemId: sale.items[0]!.itemId,
      key: randomUUID(),
      delta,
      reason: 'because',
      nowMs: Date.now(),
      ...changes,
    },
    { timeoutMs: 20_000 },
  );
const entries = async (sale: SaleDocument) =>
  (
    await at.database.query<{ text: string }>(
      `SELECT entry || ' ' || quantity || ' ' || free_after AS text FROM ledger WHERE sale_id = $1 ORDER BY seq`,
      [sale.saleId],
    )
  ).map(({ text }) => text);
const quota = async (sale: SaleDocument) =>
  (
    await at.database.query<{ quota: number; allotment: number; version: number }>(
      `SELECT i.quota, l.allotment, l.allotment_version AS version FROM sale_item i
       JOIN lane_item l USING (sale_id, item_id) WHERE i.sale_id = $1`,
      [sale.saleId],
    )
  )[0];
const announced = (sale: SaleDocument) =>
  at.service.heard.flatMap((heard) =>
    heard.name === 'stock.changed' && heard.body.saleId === sale.saleId ? [heard.body] : [],
  );
/** Waits until Redis and Postgres agree about every unit. */
const settles = (sale: SaleDocument, available: number) =>
  eventually(async () => {
    const audit = await at.service.client.request('auditSale', callOf({ path: { id: sale.saleId } }), {
      timeoutMs: 20_000,
    });
    expect(audit).toMatchObject({
      ok: true,
      value: { verdict: 'clean', findings: [], items: [{ available, redisAvailable: available }] },
    });
  });

describe('a merchant', () => {
  it('can add units to an own sale, but neither remove any nor reach another sale', async () => {
    const sale = await armed();
    const actor = { accountId: sale.merchantId, roles: ['merchant'] };
    expect(await change(sale, 2, { actor: { ...actor, accountId: 'another' } })).toMatchObject({ code: 'NOT_FOUND' });
    expect(await change(sale, -1, { actor })).toMatchObject({ code: 'FORBIDDEN' });
    expect(await change(sale, 2, { actor })).toMatchObject({ value: { change: { quota: 12 } } });
    await eventually(() => expect(announced(sale)).toMatchObject([{ accountId: sale.merchantId, reason: 'because' }]));
  });
});

describe('adding units', () => {
  it('books and announces them, and updates Redis by version', async () => {
    const sale = await armed();
    expect(await change(sale, 5)).toMatchObject({
      ok: true,
      value: {
        replayed: false,
        change: {
          id: sale.items[0]!.itemId,
          itemId: sale.items[0]!.itemId,
          delta: 5,
          quota: 15,
          available: 15,
          stockVersion: 1,
        },
      },
    });
    expect(await entries(sale)).toEqual(['STOCK_IN 10 10', 'STOCK_IN 5 15']);
    expect(await quota(sale)).toEqual({ quota: 15, allotment: 15, version: 2 });
    await settles(sale, 15);
    await eventually(() =>
      expect(announced(sale)).toMatchObject([
        { items: [{ quota: 15, quotaBefore: 10, stockVersion: 1 }], accountId: 'operator', reason: 'because' },
      ]),
    );
  });

  it('happens once per key; the key returns the same response later, and refuses another body', async () => {
    const sale = await armed();
    const key = randomUUID();
    const responses = await Promise.all(Array.from({ length: 5 }, () => change(sale, 2, { key })));
    expect(responses.map((response) => response.ok && response.value.change.quota)).toEqual([12, 12, 12, 12, 12]);
    await at.database.query(`UPDATE sale SET state = 'WITHDRAWN' WHERE sale_id = $1`, [sale.saleId]);
    expect(await change(sale, 2, { key })).toMatchObject({
      ok: true,
      value: { replayed: true, change: { quota: 12 } },
    });
    expect(await change(sale, 3, { key })).toMatchObject({ ok: false, code: 'IDEMPOTENCY_KEY_REUSED' });
    expect(await entries(sale)).toEqual(['STOCK_IN 10 10', 'STOCK_IN 2 12']);
  });

  it('is refused if the real stock has too few free units; the key can be used again', async () => {
    const sale = await armed();
    await at.service.client.request(
      'setInventory',
      callOf({
        actor: { accountId: 'operator', roles: ['operator'] },
        path: { skuId: sale.items[0]!.skuId },
        body: { units: 14 },
      }),
    );
    const key = randomUUID();
    expect(await change(sale, 5, { key })).toMatchObject({
      ok: false,
      code: 'INSUFFICIENT_STOCK',
      extra: { available: 4 },
    });
    expect(await entries(sale)).toEqual(['STOCK_IN 10 10']);
    expect(await change(sale, 4, { key })).toMatchObject({ ok: true, value: { change: { quota: 14 } } });
  });
});

describe('removing units', () => {
  it('holds them in Redis, then records them, then releases them in Redis', async () => {
    const sale = await armed();
    expect(await change(sale, -4)).toMatchObject({
      ok: true,
      value: { change: { delta: -4, quota: 6, available: 6 } },
    });
    expect(await entries(sale)).toEqual(['STOCK_IN 10 10', 'STOCK_OUT 4 6']);
    expect(await quota(sale)).toEqual({ quota: 6, allotment: 6, version: 2 });
    await settles(sale, 6);
    expect([...lane(sale).rows.values()]).toMatchObject([{ accountId: stockAccount, holds: false, version: 1 }]);
  });

  it('removes only free units; a refusal changes nothing and leaves the key unused', async () => {
    const sale = await armed();
    await at.order(sale);
    await eventually(() => expect(lane(sale).rows.size).toBe(1));
    const key = randomUUID();
    expect(await change(sale, -10, { key })).toMatchObject({
      ok: false,
      code: 'INSUFFICIENT_STOCK',
      extra: { available: 9 },
    });
    expect(await quota(sale)).toMatchObject({ quota: 10, version: 1 });
    expect(await change(sale, -9, { key })).toMatchObject({ ok: true, value: { change: { quota: 1, available: 0 } } });
    await settles(sale, 0);
  });

  it('is refused if Redis does not have them free, even if Postgres has: they may be promised to a buyer', async () => {
    const sale = await armed();
    const promised = at.reserved(sale);
    lane(sale).rows.set(promised.rid, { ...promised.reservation, version: 0, holds: true, settled: false });
    expect(await change(sale, -10)).toMatchObject({ ok: false, code: 'INSUFFICIENT_STOCK', extra: { available: 9 } });
    await at.database.transaction((tx) => at.purchaseService.place(tx, sale.saleId, 0, [promised.reservation]));
    expect(await at.state(promised)).toBe('PENDING');
  });

  it.each(['lost-before', 'lost-after'] as const)(
    'returns an unknown outcome when the response is %s; the same key then finishes the change once',
    async (holding) => {
      const sale = await armed();
      lane(sale).holding = holding;
      const key = randomUUID();
      expect(await change(sale, -4, { key })).toMatchObject({
        ok: false,
        code: 'UNAVAILABLE',
        extra: { outcome: 'unknown' },
      });
      expect(await change(sale, -5, { key })).toMatchObject({ ok: false, code: 'IDEMPOTENCY_KEY_REUSED' });
      delete lane(sale).holding;
      // The change is finished even if the sale is over.
      await at.database.query(`UPDATE sale SET closes_at_ms = 1 WHERE sale_id = $1`, [sale.saleId]);
      const responses = await Promise.all(Array.from({ length: 3 }, () => change(sale, -4, { key })));
      expect(responses.map((response) => response.ok && response.value.change.quota)).toEqual([6, 6, 6]);
      expect(await entries(sale)).toEqual(['STOCK_IN 10 10', 'STOCK_OUT 4 6']);
      await settles(sale, 6);
    },
  );

  it('is finished by the relay when the requesting process has died, and the key gets that answer', async () => {
    const sale = await armed();
    lane(sale).holding = 'lost-after';
    const key = randomUUID();
    await change(sale, -4, { key });
    const [held] = [...lane(sale).rows.values()];
    const message = {
      saleId: sale.saleId,
      lane: 0,
      epoch: 1,
      takeBacks: [
        {
          rid: held!.rid,
          itemId: sale.items[0]!.itemId,
          quantity: 4,
          number: held!.number,
          reservedAtMs: held!.reservedAtMs,
        },
      ],
    };
    await at.service.publisher.publish('book-take-back', message);
    await at.service.publisher.publish('book-take-back', message);
    await settles(sale, 6);
    expect(await change(sale, -4, { key })).toMatchObject({
      ok: true,
      value: { replayed: true, change: { quota: 6 } },
    });
    expect(await entries(sale)).toEqual(['STOCK_IN 10 10', 'STOCK_OUT 4 6']);
  });

  it('is rejected if Postgres does not have them free, so that no order loses its units', async () => {
    const sale = await armed();
    await Promise.all(Array.from({ length: 8 }, () => at.order(sale)));
    await eventually(() => expect(lane(sale).rows.size).toBe(8));
    lane(sale).rows.clear(); // Redis has lost the orders and offers their units again
    const key = randomUUID();
    expect(await change(sale, -4, { key })).toMatchObject({ ok: false, code: 'INSUFFICIENT_STOCK' });
    expect(await change(sale, -4, { key })).toMatchObject({ ok: false, code: 'INSUFFICIENT_STOCK' });
    await eventually(() =>
      expect([...lane(sale).rows.values()]).toMatchObject([{ accountId: stockAccount, holds: false }]),
    );
    expect(await quota(sale)).toMatchObject({ quota: 10, allotment: 10 });
  });

  it('gives units back that Redis holds without a stored change', async () => {
    const sale = await armed();
    const rid = changeId(sale.saleId, sale.items[0]!.itemId, sale.ridSecret, 'unknown', 'k');
    lane(sale).rows.set(rid, {
      rid,
      accountId: stockAccount,
      ipHash: '',
      items: [{ itemId: sale.items[0]!.itemId, quantity: 4 }],
      number: 1,
      reservedAtMs: 1,
      version: 0,
      holds: true,
      settled: false,
    });
    await at.service.publisher.publish('book-take-back', {
      saleId: sale.saleId,
      lane: 0,
      epoch: 1,
      takeBacks: [{ rid, itemId: sale.items[0]!.itemId, quantity: 4, number: 1, reservedAtMs: 1 }],
    });
    await settles(sale, 10);
    expect(await entries(sale)).toEqual(['STOCK_IN 10 10']);
  });

  it('is among the rows from which Redis is rebuilt, but holds no units there', async () => {
    const sale = await armed();
    const placed = await at.order(sale);
    await change(sale, -4);
    const rows: { rid: string; holds: boolean }[] = [];
    for (let after: string | null = null, first = true; first || after !== null; first = false) {
      const page: { rows: { rid: string; holds: boolean }[]; next: string | null } = await at.service.client.request(
        'read-rows',
        { saleId: sale.saleId, lane: 0, after, limit: 1 },
      );
      rows.push(...page.rows);
      after = page.next;
    }
    expect(new Set(rows.map(({ rid, holds }) => `${rid === placed.rid ? 'order' : 'take-back'} ${holds}`))).toEqual(
      new Set(['order true', 'take-back false']),
    );
    expect(rows).toHaveLength(2);
    const { lanes } = await at.service.client.request('list-lanes', {});
    expect(lanes.find(({ saleId }) => saleId === sale.saleId)!.items).toMatchObject([
      { allotment: 6, allotmentVersion: 2 },
    ]);
  });
});

describe('a change of stock', () => {
  it.each([
    ['ENDED', {}],
    ['WITHDRAWN', {}],
    ['ARMED', { opensAtMs: 1, closesAtMs: 2 }],
  ] as const)('is refused with the state if the sale is %s', async (state, window) => {
    const sale = await armed({ state, ...window });
    for (const delta of [1, -1])
      expect(await change(sale, delta)).toMatchObject({
        ok: false,
        code: 'INVALID_TRANSITION',
        extra: { state: state === 'ARMED' ? 'ENDED' : state },
      });
    expect(await entries(sale)).toEqual(['STOCK_IN 10 10']);
  });

  it.each([
    ['PAUSED', {}],
    ['ARMED', { opensAtMs: Date.now() + 600_000, closesAtMs: Date.now() + 900_000 }],
  ] as const)('is allowed while the sale is %s and not open', async (state, window) => {
    const sale = await armed({ state, ...window });
    expect(await change(sale, 3)).toMatchObject({ ok: true });
    expect(await change(sale, -2)).toMatchObject({ ok: true, value: { change: { quota: 11 } } });
    await settles(sale, 11);
  });

  it('returns NOT_FOUND for an unknown item or sale', async () => {
    const sale = await armed();
    expect(await change(sale, 1, { itemId: 'nothing' })).toMatchObject({ ok: false, code: 'NOT_FOUND' });
    expect(await change(sale, 1, { saleId: 'nothing' })).toMatchObject({ ok: false, code: 'NOT_FOUND' });
  });

  it('belongs to an account: the same key of another operator is another change', async () => {
    const sale = await armed();
    const key = randomUUID();
    await change(sale, 1, { key });
    expect(await change(sale, 1, { key, actor: { accountId: 'other', roles: ['operator'] } })).toMatchObject({
      ok: true,
      value: { replayed: false, change: { quota: 12 } },
    });
  });

  it('cannot be altered after the decision', async () => {
    const sale = await armed();
    await change(sale, 1);
    for (const statement of [`UPDATE stock_change SET delta = 2`, `DELETE FROM stock_change`]) {
      expect(
        await at.database.query(`${statement} WHERE sale_id = '${sale.saleId}'`).then(
          () => 'accepted',
          (error: unknown) => sqlState(error),
        ),
      ).toBe('FG012');
    }
  });
});
