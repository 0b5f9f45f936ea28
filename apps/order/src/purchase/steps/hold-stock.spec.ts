import { describe, expect, it } from '@jest/globals';
import type { AccountItems } from './account-usage.store.js';
import { decideHolds, type Available } from './hold-stock.js';

const given = (
  free: Record<string, number>,
  limits: { perSale?: number; perItem?: number } = {},
  used: Record<string, number> = {},
): Available => ({
  free: (itemId) => {
    if (free[itemId] === undefined) throw new Error(`no item ${itemId}`);
    return free[itemId];
  },
  limits: {
    personRule: 'mailbox',
    perSale: limits.perSale ?? null,
    ofItem: () => ({ perAccount: limits.perItem ?? null, productNo: null, productLimit: null }),
  },
  used: (accountId, itemId) => used[`${accountId}/${itemId}`] ?? 0,
});
const wants = (accountId: string, items: Record<string, number>): AccountItems => ({
  accountId,
  items: Object.entries(items).map(([itemId, quantity]) => ({ itemId, quantity })),
});

describe('decideHolds', () => {
  it('gives units in message order while there are any', () => {
    expect(decideHolds([wants('a', { x: 2 }), wants('b', { x: 2 }), wants('c', { x: 1 })], given({ x: 3 }))).toEqual([
      true,
      false,
      true,
    ]);
  });

  it('gives an attempt all of its items or none', () => {
    expect(decideHolds([wants('a', { x: 1, y: 1 }), wants('b', { x: 1 })], given({ x: 1, y: 0 }))).toEqual([
      false,
      true,
    ]);
  });

  it('counts the units that the account has already, and those of its earlier attempts', () => {
    expect(
      decideHolds(
        [wants('a', { x: 1 }), wants('a', { x: 1 }), wants('b', { x: 2 })],
        given({ x: 9 }, { perItem: 2 }, { 'a/x': 1 }),
      ),
    ).toEqual([true, false, true]);
    expect(
      decideHolds(
        [wants('a', { x: 1, y: 1 }), wants('a', { y: 1 }), wants('a', { x: 1 })],
        given({ x: 9, y: 9 }, { perSale: 3 }),
      ),
    ).toEqual([true, true, false]);
  });

  it('counts all spellings of a mail address as one person', () => {
    const attempts = ['Ann@Shop.example', 'ann@shop.example', 'id5C', 'id5c'].map((account) =>
      wants(account, { x: 2 }),
    );
    expect(decideHolds(attempts, given({ x: 9 }, { perItem: 2 }))).toEqual([true, false, true, true]);
  });

  it('does not count the units of a refused attempt for the limit of the account', () => {
    expect(decideHolds([wants('a', { x: 5 }), wants('a', { x: 2 })], given({ x: 4 }, { perItem: 2 }))).toEqual([
      false,
      true,
    ]);
  });

  it('throws for an unknown item, even after an item that is sold out', () => {
    expect(() => decideHolds([wants('a', { x: 1, z: 1 })], given({ x: 0 }))).toThrow('no item z');
  });
});
