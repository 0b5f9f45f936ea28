import { describe, expect, it } from '@jest/globals';
import {
  accountOfHolder,
  holderOf,
  isStockAccount,
  laneAccount,
  deriveRid,
  stockAccount,
  stockChangeId,
} from './ids.js';

const everyCharacter = String.fromCharCode(...Array.from({ length: 95 }, (_, at) => 32 + at));

describe('the holder of units in Redis', () => {
  it.each([
    ['buyer-1', 'buyer-1'],
    ['ann@shop.example', 'ann@shop.example'],
    ['auth0|123', 'auth0%7C123'],
    ['@stock', '%40stock'],
    ['%7C', '%257C'],
    ['100%40', '100%2540'],
  ])('of account %j is %j', (accountId, holder) => {
    expect([holderOf(accountId), accountOfHolder(holder)]).toEqual([holder, accountId]);
  });

  it('of a buyer has no separator, and is never that of an operator or a lane', () => {
    for (const accountId of [everyCharacter, `@${everyCharacter}`, stockAccount, laneAccount(1)]) {
      const holder = holderOf(accountId);
      expect([holder.includes('|'), isStockAccount(holder), accountOfHolder(holder)]).toEqual([
        false,
        false,
        accountId,
      ]);
    }
  });
});

it('no account has the reservation id of a stock change', () => {
  const secret = 'ab'.repeat(16);
  expect(deriveRid('Sale000001', secret, `${stockAccount} Sale000001-1 ops`, 'key')).not.toBe(
    stockChangeId('Sale000001', secret, 'Sale000001-1', 'ops', 'key'),
  );
});
