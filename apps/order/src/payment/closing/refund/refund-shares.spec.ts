import { expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { itemsShare, shippingShare, type RefundBasis } from './refund-shares.js';

const money = (amount: number) => ({ amount, currency: 'EUR' });

it("the shares of all units and of the fee add up to what the buyer paid, also after a shop's discount", async () => {
  const upTo = (max: number) => fc.integer({ min: 1, max });
  await fc.assert(
    fc.property(upTo(9_999), upTo(5), upTo(999), upTo(100), (price, quantity, fee, percent) => {
      const total = price * quantity + fee;
      const taken = Math.ceil((total * percent) / 100);
      const items = [{ itemId: 'cup', skuId: 'cup', title: 'Cup', quantity, price: money(price) }];
      const after = (refunded: number): RefundBasis => ({
        order: { items, amount: money(total), shipping: money(fee), state: 'PAID' },
        payment: { taken },
        earlier: { items: [{ itemId: 'cup', quantity: refunded }], hasShipping: false },
      });
      const units = Array.from({ length: quantity }, (_, at) =>
        itemsShare(after(at), [{ itemId: 'cup', quantity: 1 }]),
      );
      const forShipping = Number(shippingShare(after(0)));
      expect(units.reduce<number>((sum, share) => sum + Number(share), forShipping)).toBe(taken);
      expect(forShipping > 0 && forShipping <= fee).toBe(true);
    }),
    { seed: 1 },
  );
});
