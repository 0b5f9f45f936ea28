import type { SaleOverview, SaleView, View } from '@floodgate/contracts';
import { describe, expect, it } from '@jest/globals';
import { adviceLines, itemHeads, itemRows, resultRows } from './result-text.js';

const sale = { state: 'ENDED', mode: 'race', items: [{ id: 's1-1', title: 'Lamp' }] } as SaleView;
const mug = { itemId: 's1-1', skuId: 'MUG', revenue: { amount: 6_930, currency: 'EUR' } };
const resultWith = (parts: Partial<View.Schema<'SaleResult'>>) =>
  ({ advice: [], attempts: null, ...parts }) as View.Schema<'SaleResult'>;

describe('the result as text', () => {
  it('has a column for each fate of a unit', () => {
    const units = { units: 24, sold: 11, held: 1, left: 7, writtenOff: 2, passedOn: 3 };
    const [row] = itemRows(sale, resultWith({ items: [{ ...mug, ...units, soldOutAfterMs: null, missed: 0 }] }), 1);
    expect(Object.fromEntries(itemHeads().map((head, at) => [head, row![at]]))).toMatchObject({
      units: 24,
      sold: 11,
      reserved: 1,
      left: 7,
      'written off': 2,
      'passed on': 3,
    });
  });

  it('counts the entries of a queue instead of attempts', () => {
    const total = { entered: 44, waiting: 21, expired: 16 };
    const overview = { total, items: [{ itemId: 's1-1', ...total }] } as SaleOverview;
    const result = resultWith({
      attempts: { total: 0, refused: 0, reasons: [], sinceOpening: true },
      items: [{ ...mug, units: 7, sold: 7, left: 0, soldOutAfterMs: 1, missed: 0 }],
      advice: [{ kind: 'item-sold-out', itemId: 's1-1', count: 0, waiting: 21 }],
    });
    const [row] = itemRows(sale, result, 1, undefined, overview);
    expect(Object.fromEntries(itemHeads(undefined, overview).map((head, at) => [head, row![at]]))).toMatchObject(total);
    expect(resultRows(result, undefined, overview).flat()).toEqual(['entered the queue', '44', 'still waiting', '21']);
    expect(adviceLines(sale, result)).toEqual(['Lamp sold out with 21 buyers still waiting. Stock more next time.']);
  });

  it('names the obstacles that it knows first, and no time for a raffle', () => {
    const result = resultWith({
      advice: [{ kind: 'item-sold-out', itemId: 's1-1', count: 48 }],
      obstacles: ['codes-missing', 'of-a-later-release'].map((kind) => ({ kind, itemId: 's1-1', count: 2 })),
    });
    expect(adviceLines({ ...sale, mode: 'lottery' }, result)).toEqual([
      expect.stringContaining('Lamp ran out of codes, so 2 paid orders'),
      'Lamp sold out, and 48 entries missed out. Stock more next time.',
    ]);
  });
});
