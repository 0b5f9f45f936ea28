import type { View } from '@floodgate/contracts';
import { describe, expect, it } from '@jest/globals';
import { adviceFor } from './advice.js';
import type { ItemResult } from './item-results.js';

type Attempts = View.Schema<'ResultAttempts'>;

const orders = { reserved: 100, paid: 95, expired: 5, open: 0 };

/** 100 units, which are sold unless `changes` give them another fate. */
function item(itemId: string, changes: Partial<ItemResult> = {}): ItemResult {
  const { held = 0, left = 0, writtenOff = 0, passedOn = 0 } = changes;
  const sold = 100 - held - left - writtenOff - passedOn;
  return { itemId, units: 100, sold, held, left, writtenOff, passedOn, soldOutAfterMs: null, missed: 0, ...changes };
}

const attempts = (reasons: Attempts['reasons'], limit = 'sale'): Attempts => ({
  total: 1_000,
  refused: 900,
  reasons,
  limits: reasons.filter(({ reason }) => reason === 'limit').map(({ count }) => ({ limit, count })),
  sinceOpening: true,
});

const resultFor = (items: ItemResult[], changes: Partial<Parameters<typeof adviceFor>[0]> = {}) =>
  adviceFor({ orders, attempts: null, items, withoutCodes: new Map(), ...changes });

describe('the advice after a sale', () => {
  it('names the three items that were missed most, of thousands', () => {
    const soldOut = Array.from({ length: 5_000 }, (_, n) => item(`i${n}`, { soldOutAfterMs: 4_000, missed: n }));
    expect(resultFor([...soldOut, item('slow', { left: 50 })]).advice).toEqual(
      [4_999, 4_998, 4_997].map((count) => ({ kind: 'item-sold-out', itemId: `i${count}`, afterMs: 4_000, count })),
    );
  });

  it('says when everything was sold out, and does not suggest a higher limit then', () => {
    const refused = attempts([
      { reason: 'sold-out', count: 700 },
      { reason: 'limit', count: 200 },
    ]);
    const items = [item('a', { soldOutAfterMs: 4_000, missed: 310 }), item('b', { soldOutAfterMs: 9_000 })];
    expect(resultFor(items, { attempts: refused }).advice).toEqual([
      { kind: 'all-sold-out', afterMs: 9_000, count: 700 },
      { kind: 'item-sold-out', itemId: 'a', afterMs: 4_000, count: 310 },
    ]);
  });

  it('does not suggest more units of an item whose reservations were not paid', () => {
    const refused = attempts([
      { reason: 'limit', count: 200 },
      { reason: 'not-invited', count: 99 },
    ]);
    const items = [item('a', { left: 60, soldOutAfterMs: 4_000, missed: 310 })];
    expect(resultFor(items, { orders: { ...orders, paid: 40, expired: 60 }, attempts: refused }).advice).toEqual([
      { kind: 'unpaid', count: 60 },
      { kind: 'unsold', count: 60 },
      { kind: 'limit', count: 200 },
    ]);
  });

  it.each([
    ['passed on', { passedOn: 75 }, [{ kind: 'unsold', count: 75 }]],
    ['written off', { writtenOff: 75 }, []],
  ])('does not call an item sold out whose units were %s', (_, fate, advice) => {
    expect(resultFor([item('a', { soldOutAfterMs: 4_000, ...fate })]).advice).toEqual(advice);
  });

  it.each([
    ['sale', ['unsold', 'limit']],
    ['item', ['unsold', 'limit']],
    ['unpaid', ['unsold']],
    ['ip', ['unsold']],
    ['session', ['unsold']],
  ])('suggests a higher limit only for purchase limits: %s', (limit, kinds) => {
    const refused = attempts([{ reason: 'limit', count: 900 }], limit);
    expect(resultFor([item('a', { left: 60 })], { attempts: refused }).advice.map(({ kind }) => kind)).toEqual(kinds);
  });

  it('blames missing codes and not the price, only for the item that lacked them', () => {
    const items = [item('voucher', { left: 80, writtenOff: 4 }), item('mug', { left: 30 })];
    expect(resultFor(items, { withoutCodes: new Map([['voucher', 4]]) })).toEqual({
      advice: [{ kind: 'unsold', count: 110 }],
      obstacles: [{ kind: 'codes-missing', itemId: 'voucher', count: 4 }],
    });
  });

  it("takes a queue's entries as its demand", () => {
    const queued = (itemId: string, left: number, entered: number, waiting: number, expired: number): ItemResult =>
      item(itemId, { left, soldOutAfterMs: 900, queue: { entered, waiting, expired } });
    const items = [
      queued('wanted', 0, 900, 800, 0),
      queued('enough', 0, 100, 0, 0),
      queued('not-paid', 70, 500, 400, 70),
      queued('not-paid-and-nobody-behind', 90, 100, 0, 90),
      queued('skipped', 100, 60, 60, 0),
      queued('unwanted', 80, 21, 1, 0),
    ];
    expect(resultFor(items)).toEqual({
      advice: [
        { kind: 'item-sold-out', itemId: 'wanted', afterMs: 900, count: 0, waiting: 800 },
        { kind: 'unsold', count: 340 },
      ],
      obstacles: [
        { kind: 'winners-did-not-pay', itemId: 'not-paid', count: 400 },
        { kind: 'queue-not-served', itemId: 'skipped', count: 60 },
      ],
    });
  });

  it("takes a raffle's entries as its demand", () => {
    const items = [
      item('wanted', { entries: 900, missed: 800, soldOutAfterMs: 4_000 }),
      item('enough', { entries: 100, soldOutAfterMs: 4_000 }),
      item('not-paid', { entries: 500, missed: 400, left: 70 }),
      item('unwanted', { entries: 20, left: 80 }),
    ];
    expect(resultFor(items)).toEqual({
      advice: [
        { kind: 'item-sold-out', itemId: 'wanted', count: 800 },
        { kind: 'unsold', itemId: 'unwanted', count: 150 },
      ],
      obstacles: [{ kind: 'entries-not-reached', itemId: 'not-paid', count: 400 }],
    });
  });
});
