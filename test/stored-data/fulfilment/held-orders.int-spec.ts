import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { OrderDocumentView, RequestOf } from '@floodgate/contracts';
import { Database } from '@floodgate/platform';
import { callOf, eventually, startService, type RunningService } from '@floodgate/platform/testing';
import { AppModule } from '../../../apps/fulfilment/src/app.module.js';
import { columnNames, rowsOf } from '../../../apps/fulfilment/src/export/order-rows.js';
import { recipientKeys } from '../../../apps/fulfilment/src/support/start-fulfilment.js';
import { accepted } from '../../../apps/order/src/support/accepted.js';
import { StripeHarness } from '../../../apps/order/src/support/stripe-harness.js';

const harness = new StripeHarness();
const { stripe } = harness;
let fulfilment: RunningService;
beforeAll(() => harness.start());
beforeAll(async () => {
  fulfilment = await startService(
    ({ DATABASE_URL }) => AppModule.with({ DATABASE_URL, RECIPIENT_KEYS: recipientKeys }),
    undefined,
    harness.at.service.place,
  );
});
afterAll(async () => {
  await fulfilment?.stop();
  await harness.stop();
});

const toShip = { state: 'PAID', delivery: 'open' } as const;

/** The only order of a new merchant, disputed after it was listed as ready to ship. */
async function disputed(merchantId: string) {
  const { client } = harness.at.service;
  const actor = { accountId: merchantId, roles: ['merchant'] };
  const sale = await harness.at.sale({ merchantId });
  const { placed, session } = await harness.paid(await harness.at.orderIn('PENDING', { sale }));
  const { rid } = placed;
  const list = async (filters: object) =>
    accepted(await client.request('listSoldOrders', callOf({ actor, query: { limit: 9, total: true, ...filters } })));
  const ship = async (more: Partial<RequestOf<'move-parcels'>>) =>
    accepted(await client.request('move-parcels', { actor, step: 'shipped', parcels: [{ rid }], ...more })).results[0];
  await eventually(async () => expect(await list(toShip)).toMatchObject({ total: 1 }));
  await harness.outcomeOf(stripe.dispute(session));
  return { rid, session, list, ship };
}

it('refuses a disputed order, unless its parcel has already left', async () => {
  const { ship } = await disputed('ann');
  const reason = 'parcel-order-disputed';
  for (const more of [{ isPreview: true }, { step: 'packed' }, { despiteWithdrawal: true }, {}] as const)
    expect(await ship(more)).toMatchObject({ result: 'refused', reason });
  expect(await ship({ despiteHold: true })).toMatchObject({ result: 'moved', reason });
  expect(await ship({ step: 'delivered' })).toEqual({ result: 'moved' });
});

it('refuses to hand over a disputed order', async () => {
  const { rid } = await disputed('cat');
  const call = { actor: { accountId: 'cat', roles: ['merchant'] }, path: { id: rid }, body: { reference: 'till-1' } };
  expect(await harness.at.service.client.request('handOverOrder', callOf(call))).toMatchObject({
    reason: 'order-on-hold',
    extra: { state: 'PAID' },
  });
});

it('takes a disputed order off the list to ship until it is won, and tells the shop both times', async () => {
  const { rid, session, list, ship } = await disputed('bob');
  const changes = () =>
    fulfilment.get(Database).query(`SELECT FROM event WHERE subject = $1 AND type = 'order.changed'`, [rid]);
  expect(await list(toShip)).toMatchObject({ items: [], total: 0 });
  const { items } = await list({ hold: 'dispute' });
  expect(items).toMatchObject([{ id: rid }]);
  const [row] = rowsOf(items[0] as OrderDocumentView);
  const cells = ['units to pack', 'hold', 'dispute'].map((name) => row![columnNames.indexOf(name)]);
  expect(cells).toMatchObject([{ digits: '0' }, 'dispute', 'open']);
  await eventually(async () => expect(await changes()).toHaveLength(1));

  for (const status of ['under_review', 'won'] as const)
    await harness.outcomeOf(stripe.advanceDispute(session, status));
  await eventually(async () => expect(await changes()).toHaveLength(2));
  expect(await list(toShip)).toMatchObject({ total: 1 });
  expect(await list({ hold: 'dispute' })).toMatchObject({ total: 0 });
  expect(await ship({})).toEqual({ result: 'moved' });
});
