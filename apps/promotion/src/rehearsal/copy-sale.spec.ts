import { describe, expect, it } from '@jest/globals';
import type { Sale } from '../sale/sale.js';
import { draftSale } from '../support/sale-samples.js';
import { copySale } from './copy-sale.js';

const plan = { accountId: 'operator-1', buyers: 3_000, seconds: 30, nowMs: Date.UTC(2026, 10, 27), lanesMax: 4 };
const copyOf = (changes: Partial<Sale> = {}, buyers = plan.buyers): Sale =>
  copySale(draftSale(changes), 'aB3dE6g', 'ef'.repeat(32), { ...plan, buyers });

describe('the copy of a sale', () => {
  it('offers the same units at the same prices and limits, but has its own SKUs', () => {
    const { items, limits, lanes } = copyOf();
    const original = draftSale().items;
    expect(items.map(({ quota, price, perAccount }) => ({ quota, price, perAccount }))).toEqual(
      original.map(({ quota, price, perAccount }) => ({ quota, price, perAccount })),
    );
    expect(items.map(({ skuId }) => skuId)).toEqual(['rehearsalaB3dE6g-1', 'rehearsalaB3dE6g-2']);
    expect([limits, lanes]).toEqual([{ perAccount: 2, perIp: null }, 1]);
  });

  it('has the lanes that the sale has, or will get at its approval', () => {
    const items = draftSale().items.map((item) => ({ ...item, quota: 300 }));
    expect(copyOf({ items }).lanes).toBe(3);
    expect(copyOf({ items, approvedBy: 'approver-1', lanes: 2 }).lanes).toBe(2);
  });

  it('has no vouchers, no puzzles and no audience', () => {
    const items = draftSale().items.map((item) => ({ ...item, kind: 'voucher' as const }));
    const copy = copyOf({
      items,
      challenge: 'proof-of-work',
      audience: { accounts: ['a'], byCode: true },
    });
    expect(copy.items.map(({ kind }) => kind)).toEqual(['goods', 'goods']);
    expect([copy.challenge, copy.audience]).toEqual(['none', null]);
  });

  it('opens later if there are more buyers, and stays open for the given time', () => {
    const small = copyOf({}, 300);
    const large = copyOf({}, 60_000);
    expect(large.opensAtMs - small.opensAtMs).toBe(39_800);
    expect(small.closesAtMs - small.opensAtMs).toBe(30_000);
    // The large draw lasts until 7 s after the opening.
    expect(large.closesAtMs - large.opensAtMs).toBe(37_000);
  });
});
