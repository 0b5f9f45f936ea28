import { randomUUID } from 'node:crypto';
import { Jobs } from '@floodgate/platform';
import { callOf, eventually } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { accepted } from '../../support/accepted.js';
import { LatePaymentHarness } from '../../support/late-payment-harness.js';
import type { OrderHarness } from '../../support/order-harness.js';

let harness: LatePaymentHarness;
let at: OrderHarness;
beforeAll(async () => {
  harness = await LatePaymentHarness.start();
  at = harness.at;
});
afterAll(() => harness.stop());

const actor = { accountId: 'm-1', roles: ['merchant'] };

async function pull({ saleId, items }: Awaited<ReturnType<OrderHarness['sale']>>): Promise<void> {
  const body = { itemIds: [items[0]!.itemId], reason: 'Recall' };
  accepted(await at.service.client.request('pullProducts', callOf({ actor, path: { id: saleId }, body })));
}

describe('a payment for a pulled product', () => {
  it('is refunded if the provider has taken the money before the payment could be closed', async () => {
    const sale = await at.sale();
    const order = await at.order(sale);
    const { paymentId } = await at.payment(order);
    at.provider.settle(paymentId, 'captured');
    await pull(sale);
    await eventually(async () => {
      await at.service.get(Jobs).run('sweeper');
      expect(await at.row(order)).toMatchObject({ state: 'CLOSED', cause: 'product-pulled' });
    });
    expect(harness.refundsOf(paymentId)).toHaveLength(1);
    expect(await at.units(sale)).toEqual({ held: 0, sold: 0, free: 10 });
  });

  it('is refunded if it comes late, even when Redis still has a unit to reacquire', async () => {
    const late = await harness.late();
    await pull(late.sale);
    await harness.notify(late, 'captured');
    await eventually(() => harness.expectRefunded(late, 'the new order was CLOSED out-of-inventory'));
    expect(await at.units(late.sale)).toEqual({ held: 0, sold: 0, free: 3 });
  });

  it('is answered with "not sold" if a shop confirms it', async () => {
    const sale = await at.sale({ payment: 'shop' });
    const orderNumber = randomUUID();
    const reservation = { ...at.reserved(sale).reservation, shopOrderNumber: orderNumber };
    await at.database.transaction((tx) => at.purchaseService.place(tx, sale.saleId, 0, [reservation]));
    await pull(sale);
    const confirmation = { actor, path: { orderNumber }, body: {} };
    expect(await at.service.client.request('confirmShopOrder', callOf(confirmation))).toMatchObject({
      reason: 'order-not-sold',
    });
    expect(await at.units(sale)).toMatchObject({ sold: 0 });
  });
});
