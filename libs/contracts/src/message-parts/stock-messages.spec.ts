import { expect, it } from '@jest/globals';
import { stockChangedSchema } from './stock-messages.js';

it('a stored change with its only item inline is still read', () => {
  const item = { itemId: 'Sale-1', stockVersion: 1, quota: 7, quotaBefore: 5, received: 2 };
  const request = { saleId: 'Sale', changeId: 'c', accountId: 'platform', reason: 'left', atMs: 1 };
  expect(stockChangedSchema.parse({ ...request, ...item })).toEqual({ ...request, items: [item] });
});
