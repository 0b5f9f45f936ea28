import { describe, expect, it } from '@jest/globals';
import { checkReasons } from '@floodgate/contracts';
import { soundFacts } from '../../support/sound-facts.js';
import { checks } from './preflight-checks.js';
import { preflight, warnings } from './preflight.js';
import { errors } from '../../support/preflight-samples.js';
import type { Sale } from '../sale.js';
import { draftSale } from '../../support/sale-samples.js';

const beforeMs = Date.UTC(2026, 10, 26);
const failing = (sale: Sale, facts = soundFacts(sale), nowMs = beforeMs) =>
  preflight(sale, facts, nowMs)
    .rows.filter((row) => !row.ok)
    .map((row) => row.check);

describe('the checklist before arming', () => {
  it('passes a correct sale, whether or not its stock has been loaded', () => {
    const sale = draftSale();
    expect(preflight(sale, soundFacts(sale), beforeMs)).toMatchObject({
      ok: true,
      rows: [
        ...checks.map(({ check }) => ({ check, ok: true })),
        { check: 'alerts', ok: true },
        { check: 'arming', ok: true },
      ],
    });
    expect(
      failing(sale, soundFacts(sale, { lanes: [], stock: { ...soundFacts(sale).stock!, copy: null, inventory: [] } })),
    ).toEqual([]);
  });

  it.each(checks.map(({ check }) => check))(
    'for each error that concerns `%s`, only this check fails, with a reason',
    (check) => {
      expect(errors[check]).toBeDefined();
      for (const { sale: changes = {}, facts = () => ({}) } of errors[check] ?? []) {
        const sale = draftSale(changes);
        const rows = preflight(sale, soundFacts(sale, facts(sale)), beforeMs).rows.filter((row) => !row.ok);
        expect(rows.map((row) => row.check)).toEqual([check]);
        expect(Object.keys(checkReasons)).toContain(rows[0]?.reason);
      }
    },
  );

  it('passes a Redis without an append-only file only if seckill accepts it, and then says so', () => {
    const sale = draftSale();
    const rowWith = (aofRequired: boolean) => {
      const facts = soundFacts(sale, { redis: { ...soundFacts(sale).redis!, aofEnabled: false, aofRequired } });
      return preflight(sale, facts, beforeMs).rows.find(({ check }) => check === 'redis');
    };
    expect(rowWith(true)).toMatchObject({ ok: false, detail: expect.stringContaining('REDIS_AOF_REQUIRED') });
    expect(rowWith(false)).toMatchObject({ ok: true, detail: expect.stringContaining('no append-only file') });
  });

  it('shows the error of the last arming, which does not prevent the next attempt', () => {
    expect(failing(draftSale({ state: 'APPROVED', armError: 'order is away' }))).toEqual(['arming']);
    expect(checks.map(({ check }) => check)).not.toContain('arming');
  });

  it('passes a sale whose opening time has passed, whose limit is above its stock, or that has no units of one item', () => {
    expect(failing(draftSale(), undefined, draftSale().opensAtMs + 1)).toEqual([]);
    const {
      items: [first, second],
    } = draftSale();
    expect(failing(draftSale({ limits: { perAccount: 10_000 }, items: [{ ...first!, quota: 0 }, second!] }))).toEqual(
      [],
    );
  });

  it('points out products and variants that differ only in capitals or spaces, each spelling once', () => {
    const names = [
      ['Court One', 'EU 42'],
      ['Court One', 'eu42'],
      ['court  one', '43'],
      ['court  one', '44'],
      ['Sock', 'Eu 42'],
    ] as const;
    const items = names.map(([product, value], at) => ({
      ...draftSale().items[0]!,
      number: at + 1,
      skuId: `sku-${at}`,
      product,
      options: [{ name: 'Size', value }],
    }));
    const sale = draftSale({ items });
    expect(
      warnings(sale, soundFacts(sale), beforeMs).find(({ reason }) => reason === 'names-similar')?.params,
    ).toMatchObject({
      items: [
        { row: 2, name: 'eu42', other: 'EU 42' },
        { row: 3, name: 'court  one', other: 'Court One' },
      ],
    });
  });

  it('blocks the sale until every voucher has a code, and says how many are missing', () => {
    const codesRow = (count: number) => {
      const sale = draftSale({ items: [{ ...draftSale().items[0]!, kind: 'voucher' }] });
      const stock = { ...soundFacts(sale).stock!, codes: [{ itemId: `${sale.id}-1`, codes: count }] };
      return preflight(sale, soundFacts(sale, { stock }), beforeMs).rows.find(({ check }) => check === 'codes');
    };
    expect(codesRow(499)).toMatchObject({ ok: false, detail: '1 code is missing: 21730 (row 1: 499 for 500 units).' });
    expect(codesRow(500)).toMatchObject({ ok: true });
  });

  it('passes free items, with or without other items', () => {
    const {
      items: [first, second],
    } = draftSale();
    const free = { ...first!, price: { amount: 0, currency: 'GBP' } };
    expect(failing(draftSale({ items: [free] }))).toEqual([]);
    expect(failing(draftSale({ items: [free, second!] }))).toEqual([]);
  });

  it('reports no wrong clock after a slow answer, and no missing stock after units were sold', () => {
    const sale = draftSale();
    const facts = soundFacts(sale);
    const slow = { ...facts.clocks.redis!, receivedMs: 5_000, atMs: facts.clocks.redis!.atMs + 4_000 };
    expect(failing(sale, { ...facts, clocks: { redis: slow, postgres: facts.clocks.postgres } })).toEqual([]);
    const copy = {
      ...facts.stock!.copy!,
      items: facts.stock!.copy!.items.map((item) => ({ ...item, free: item.free - 3 })),
    };
    const lanes = facts.lanes!.map((lane) => ({
      ...lane,
      reservations: 3,
      stock: lane.stock.map((item) => ({ ...item, available: item.available - 3 })),
    }));
    expect(
      failing(sale, {
        ...facts,
        lanes,
        stock: {
          ...facts.stock!,
          copy,
          inventory: facts.stock!.inventory.map((row) => ({ ...row, free: row.free - 3 })),
        },
      }),
    ).toEqual([]);
  });
});

describe('the warnings at the submission', () => {
  const warned = (sale: Sale, facts = soundFacts(sale), nowMs = beforeMs) =>
    warnings(sale, facts, nowMs).map(({ check }) => check);

  it.each(checks.map(({ check, when, about }) => [check, when === 'before' && about !== 'platform'] as const))(
    'contain errors that concern `%s`: %p',
    (check, isWarned) => {
      for (const { sale: changes = {}, facts = () => ({}) } of errors[check] ?? []) {
        const sale = draftSale(changes);
        expect(warned(sale, soundFacts(sale, facts(sale)))).toEqual(isWarned ? [check] : []);
      }
    },
  );

  const { opensAtMs, closesAtMs } = draftSale();
  const year = 365 * 86_400_000;
  it.each([
    ['opens a year too late', { opensAtMs: opensAtMs + year, closesAtMs: closesAtMs + year }, 'Opens in 366 days'],
    ['opened a year too early', { opensAtMs: opensAtMs - year }, 'The opening was 364 days ago'],
    ['closes a year too late', { closesAtMs: closesAtMs + year }, 'Stays open for 365 days'],
  ])('ask about the year of a sale that %s', (_, times, detail) => {
    expect(warnings(draftSale(times), soundFacts(draftSale(times)), beforeMs)).toMatchObject([
      { check: 'window', detail: expect.stringContaining(detail) },
    ]);
  });
});
