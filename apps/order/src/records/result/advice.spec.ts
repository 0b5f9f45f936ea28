import type { View } from '@floodgate/contracts';
import { describe, expect, it } from '@jest/globals';
import { adviceFor } from './advice.js';

const orders = { reserved: 100, paid: 95, expired: 5, open: 0 };
const item = (itemId: string, left: number, soldOutAfterMs: number | null, missed = 0) => ({
  ...{ itemId, units: 100, sold: 100 - left },
  ...{ left, soldOutAfterMs, missed },
});
const attempts = (...reasons: View.Schema<'ResultAttempts'>['reasons']) => ({
  total: 1_000,
  refused: 900,
  reasons,
  sinceOpening: true,
});

describe('the advice after a sale', () => {
  it('names the three items that were missed most, of thousands', () => {
    const items = [...Array.from({ length: 5_000 }, (_, n) => item(`i${n}`, 0, 4_000, n)), item('slow', 50, null)];
    expect(adviceFor({ orders, attempts: null, items })).toEqual(
      [4_999, 4_998, 4_997].map((count) => ({ kind: 'item-sold-out', itemId: `i${count}`, afterMs: 4_000, count })),
    );
  });

  it('says when everything was sold out, and does not suggest a higher limit then', () => {
    const refused = attempts({ reason: 'sold-out', count: 700 }, { reason: 'limit', count: 200 });
    expect(adviceFor({ orders, attempts: refused, items: [item('a', 0, 4_000, 310), item('b', 0, 9_000)] })).toEqual([
      { kind: 'all-sold-out', afterMs: 9_000, count: 700 },
      { kind: 'item-sold-out', itemId: 'a', afterMs: 4_000, count: 310 },
    ]);
  });

  it('does not suggest more units of an item whose reservations were not paid', () => {
    const refused = attempts({ reason: 'limit', count: 200 }, { reason: 'not-invited', count: 99 });
    const unpaid = { ...orders, paid: 40, expired: 60 };
    expect(adviceFor({ orders: unpaid, attempts: refused, items: [item('a', 60, 4_000, 310)] })).toEqual([
      { kind: 'unpaid', count: 60 },
      { kind: 'unsold', count: 60 },
      { kind: 'limit', count: 200 },
    ]);
  });
});
