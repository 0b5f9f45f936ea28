import { expect, it } from '@jest/globals';

import { expectStatus, type Api } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import type { Names } from './released-data.js';

const patience = { timeoutMs: 60_000 };

/** Declares the tests that continue the sales which releases from 2.0.0 on have. */
export function continueSalesOf20(names: Names, api: () => Api): void {
  it("keeps a shop's order numbers, and the calls that have overtaken their orders", async () => {
    const saleId = names.sales['own-orders']!;
    const call = (method: string, path: string, body?: object) =>
      api().admin('merchant', method, `/shop-orders/${path}`, body);
    const items = [{ skuId: 'own-orders-1', quantity: 2 }];
    const order = { saleId, customer: { id: 'own-never-placed', ip: '203.0.113.7' }, items };
    await eventually(async () => expect((await call('PUT', 'own-never-placed', order)).status).toBe(409), patience);
    expect((await call('POST', 'own-released/confirm', {})).body).toMatchObject({ reason: 'order-not-sold' });
    expect((await call('POST', 'own-unpaid/confirm', {})).body).toMatchObject({ state: 'FULFILLED' });
    expectStatus(200, await call('POST', 'own-refund-first/confirm', {}));
    const refunded = { money: { refunded: { amount: 100 } } };
    await eventually(
      async () => expect((await call('GET', 'own-refund-first')).body).toMatchObject(refunded),
      patience,
    );
  });

  it('keeps a pulled product off sale', async () => {
    const saleId = names.sales['channel-open']!;
    const buyer = api().buyer();
    const reserve = (item: number) => buyer.reserve(saleId, [{ itemId: `${saleId}-${item}`, quantity: 1 }]);
    await eventually(async () => expectStatus(202, await reserve(1)), patience);
    expect((await reserve(2)).body).toMatchObject({ code: 'SOLD_OUT' });
  });
}
