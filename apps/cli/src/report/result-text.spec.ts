import type { SaleView, View } from '@floodgate/contracts';
import { describe, expect, it } from '@jest/globals';
import { adviceLines, itemHeads, itemRows } from './result-text.js';

const sale = { state: 'ENDED', mode: 'race', items: [{ id: 's1-1', title: 'Lamp' }] } as SaleView;
const resultWith = (parts: Partial<View.Schema<'SaleResult'>>) =>
  ({ advice: [], attempts: null, ...parts }) as View.Schema<'SaleResult'>;

describe('the result as text', () => {
  it('has a column for each fate of a unit', () => {
    const units = { units: 24, sold: 11, held: 1, left: 7, writtenOff: 2, passedOn: 3 };
    const [row] = itemRows(
      sale,
      resultWith({ items: [{ itemId: 's1-1', ...units, soldOutAfterMs: null, missed: 0 }] }),
      1,
    );
    expect(Object.fromEntries(itemHeads().map((head, at) => [head, row![at]]))).toMatchObject({
      units: 24,
      sold: 11,
      reserved: 1,
      left: 7,
      'written off': 2,
      'passed on': 3,
    });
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
