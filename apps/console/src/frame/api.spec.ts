import { expect, it } from '@jest/globals';
import type { Call } from './api.js';
import { may } from './may.js';
import type { Me } from './page.js';

const me: Me = { accountId: 'ann', merchantId: 'ann', roles: [], operations: { updateSale: 'own', getSale: 'all' } };

it('a person may call what the gateway lists, and with the scope `own` only for own sales', () => {
  const own = { merchantId: 'ann' };
  const other = { merchantId: 'bob' };
  expect([may(me, 'updateSale'), may(me, 'updateSale', own), may(me, 'getSale', other)]).toEqual([true, true, true]);
  expect([may(me, 'updateSale', other), may(me, 'pauseSale')]).toEqual([false, false]);
});

it('wrong names, inputs and fields do not compile', () => expect(mistakes).toBeDefined());

/** Only the compiler checks this. */
async function mistakes(call: Call): Promise<unknown> {
  // @ts-expect-error No operation has this name.
  may(me, 'pauseSales');
  // @ts-expect-error The id is missing.
  await call('pauseSale', {});
  // @ts-expect-error No sale has this state.
  await call('listAdminSales', { query: { state: 'OPENED' } });
  const response = await call('getAdminSale', { path: { id: 'x' } });
  // @ts-expect-error A sale has no such field.
  return response.ok && response.value.name;
}
