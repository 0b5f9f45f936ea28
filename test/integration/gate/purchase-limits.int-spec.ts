import { unpackItems } from '@floodgate/contracts';
import { expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { limitResult } from '../../../apps/order/src/queue/dispatch/allocation-checks.js';
import { PurchaseLimits } from '../../../apps/order/src/purchase/steps/purchase-limits.js';
import { LaneFixture } from '../../../apps/seckill/src/support/lane-fixture.js';
import { redis } from '../../../apps/seckill/src/support/test-lane.js';

const upTo = (max: number) => fc.integer({ min: 1, max });
const anyLimit = (max: number) => fc.option(upTo(max), { freq: 3 });

/** Items 1 and 2 are variants of one product. */
const anyTerms = fc.record({
  personRule: fc.constantFrom('mailbox', 'letter-case'),
  perSale: anyLimit(12),
  perIp: anyLimit(12),
  unpaidMax: anyLimit(3),
  perProduct: anyLimit(6),
  perItem: fc.tuple(anyLimit(5), anyLimit(5), anyLimit(5)),
});
const anyRequest = fc.record({
  accountId: fc.constantFrom(
    'ann@shop.example',
    'Ann@Shop.example',
    'ann+2@shop.example',
    'id5c',
    'id5C',
    'partner:mall:x',
  ),
  ipHash: fc.constantFrom('', 'home', 'office'),
  basket: fc.uniqueArray(fc.tuple(upTo(3), upTo(2)), { minLength: 1, maxLength: 3, selector: ([item]) => item }),
  gate: fc.constantFrom('clear', 'clear', 'readmitted'),
});
const anyBatches = fc.array(fc.array(anyRequest, { minLength: 1 }), { minLength: 1, maxLength: 4 });

it('reserve.lua and PurchaseLimits refuse the same requests for the same limit', async () => {
  const reached = new Set<string>();
  const property = fc.property(anyTerms, anyBatches, async ({ perProduct, perItem, ...terms }, batches) => {
    const lane = new LaneFixture(redis);
    const items = perItem.map((limit, index) => {
      const productLimit = index < 2 ? perProduct : null;
      // As in a real sale, a variant without a limit of its own has that of its product.
      return {
        itemId: lane.item(index + 1),
        allotment: 1_000,
        perAccount: limit ?? productLimit,
        productNo: 1,
        productLimit,
      };
    });
    const { personRule, perSale, perIp, unpaidMax } = terms;
    const productLimits = perProduct ? [{ limit: perProduct, itemIds: [lane.item(1), lane.item(2)] }] : [];
    await lane.load({ personRule, perAccount: perSale, perIp, ...(unpaidMax && { unpaidMax }), items, productLimits });
    const limits = new PurchaseLimits({ ...terms, ofItem: (id) => items.find(({ itemId }) => itemId === id) });
    let key = 0;
    for (const batch of batches) {
      const attempts = batch.map(({ accountId, basket, ...more }) => lane.attempt(accountId, `${key++}`, basket, more));
      const expected = attempts.map((attempt) => {
        const broken = limits.take(
          { ...attempt, items: unpackItems(attempt.items) },
          attempt.gate === 'clear' ? 'unpaid' : 'none',
        );
        reached.add(broken?.scope ?? 'none');
        return broken ? limitResult(broken) : expect.objectContaining({ word: 'reserved' });
      });
      expect(await lane.results(...attempts)).toEqual(expected);
    }
    await lane.drop();
  });
  await fc.assert(property, { seed: 1, numRuns: 200 });
  expect([...reached].sort()).toEqual(['ip', 'item', 'none', 'product', 'sale', 'unpaid']);
});
