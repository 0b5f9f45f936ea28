import { expect, it } from '@jest/globals';
import { lanesFor } from './sale-lanes.js';
import { draftSale } from '../support/sale-samples.js';

it.each([
  ['as many as it may', [1_000, 5_000], {}, 8, 8],
  ['fewer, where its scarcest item would have less than 100 units in each', [350, 5_000], {}, 8, 3],
  ['one, where an item has few units', [7, 5_000], {}, 8, 1],
  ['one, where addresses have a limit', [5_000], { limits: { perIp: 2 } }, 8, 1],
  ['one, where units that come back are for a list', [5_000], { returns: 'list' }, 8, 1],
  ['one, where it is a raffle', [5_000], { mode: 'lottery' }, 8, 1],
  ['one by default', [5_000], {}, 1, 1],
] as const)('a sale gets %s', (_, quotas, changes, lanesMax, lanes) => {
  const sale = draftSale();
  const items = quotas.map((quota) => ({ ...sale.items[0]!, quota }));
  expect(lanesFor({ ...sale, ...changes, items }, lanesMax)).toBe(lanes);
});
