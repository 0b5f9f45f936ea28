import type { Schemas } from '@floodgate/client';
import { expect, it } from '@jest/globals';
import { localTime } from '../parts/local-time.js';
import { itemsWith, planErrors, planOf } from './wave-plan.js';

const at = (seconds: number): string => new Date(Date.UTC(2030, 0, 1, 10, 0, seconds)).toISOString();
const row = (seconds: number, share = '') => ({ at: localTime(at(seconds)), share });
const item = (skuId: string, quota: number): Schemas['SaleItem'] => ({
  id: skuId,
  skuId,
  title: skuId,
  quota,
  price: { amount: 1, currency: 'EUR' },
  kind: 'goods',
});
const sale = { opensAt: at(0), closesAt: at(3_600), items: [item('a', 101), item('b', 2), item('c', 1), item('d', 0)] };

it('the waves of each product have all of its units, and none is empty', () => {
  const items = itemsWith(sale, { skuId: null, rows: [row(0, '33'), row(60, '33'), row(120)] });
  expect(items.map(({ waves }) => waves?.map(({ units }) => units))).toEqual([
    [34, 33, 34],
    [1, 1],
    undefined,
    undefined,
  ]);
});

it('a plan for one product leaves the others as they are, and no rows remove its waves', () => {
  const waves = [{ at: at(60), units: 2 }];
  const planned = { ...sale, items: [item('a', 101), { ...item('b', 2), waves }] };
  expect(itemsWith(planned, planOf(planned, 'a')).map((one) => one.waves)).toEqual([
    [
      { at: at(0), units: 51 },
      { at: at(1_800), units: 50 },
    ],
    waves,
  ]);
  expect(itemsWith(planned, { skuId: 'b', rows: [] })[1]?.waves).toBeNull();
});

it('the first wave comes at an opening that the field cannot show exactly', () => {
  const odd = { ...sale, opensAt: '2030-01-01T10:00:00.500Z' };
  expect(planErrors(odd, planOf(odd, null))[0]?.at).toBeNull();
  expect(itemsWith(odd, planOf(odd, null))[0]?.waves?.[0]?.at).toBe(odd.opensAt);
});

it('what the API would refuse is found beside its field', () => {
  const rows = [row(-1, '0'), row(60, '60'), row(69, '40'), { at: '', share: '1.5' }, row(3_591)];
  expect(planErrors(sale, { skuId: null, rows })).toEqual([
    { at: 'early', share: 'no-number' },
    { at: null, share: null },
    { at: 'close', share: 'too-many' },
    { at: 'missing', share: 'no-number' },
    { at: 'late', share: null },
  ]);
});
