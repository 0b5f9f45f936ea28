import { Database } from '@floodgate/platform';
import { callOf, eventually, runStatements } from '@floodgate/platform/testing';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { announceOffers } from '../../migrations/1776000076103-announce-offers.migration.js';
import { fromNow, merchant, minuteMs, PromotionFixture } from '../../support/promotion-fixture.js';
import { saleInput } from '../../support/sale-samples.js';

let at: PromotionFixture;
beforeAll(async () => {
  at = await PromotionFixture.start();
});
afterAll(() => at.service.stop());

const patch = (saleId: string, change: object) =>
  at.client.request('update-sale', { actor: merchant, saleId, patch: change, nowMs: Date.now() });
const sellers = () => at.service.heard.filter(({ name }) => name === 'seller.changed').map(({ body }) => body);
const seller = { name: 'Lantern', legalName: 'Lantern Ltd', address: ['1 Candle Row'] };

it('the order service gets only the words that have changed, and each seller', async () => {
  const { id, items } = await at.armed();
  const [lamp, other] = saleInput().items;
  const options = [{ name: 'Size', value: '44' }];
  await patch(id, { description: 'No order shows this.' });
  await patch(id, { items: [{ ...lamp, title: 'Runner', product: 'Runner', options }, other] });
  await patch(id, { title: 'Shoes' });
  await at.client.request('saveShop', callOf({ actor: merchant, body: { ...seller, accentColor: '#000000' } }));
  await eventually(() => {
    expect(at.messagesOf('sale.reworded', id)).toMatchObject([
      { items: [{ itemId: items[0]!.id, title: 'Runner (44)', options }] },
      { title: 'Shoes', items: [] },
    ]);
    expect(sellers()).toEqual([{ merchantId: merchant.accountId, fromMs: expect.any(Number), seller }]);
  });
});

it('a change before arming also sends the words that earlier queue entries saw', async () => {
  const { id } = await at.approved({ opensAt: fromNow(600 * minuteMs), closesAt: fromNow(660 * minuteMs) });
  const [lamp, other] = saleInput().items;
  await patch(id, { items: [{ ...lamp, title: 'Size 44' }, other] });
  await eventually(() =>
    expect(at.messagesOf('sale.reworded', id)).toMatchObject([
      { version: 1, fromMs: 0, items: [{ title: lamp!.title }] },
      { items: [{ title: 'Size 44' }] },
    ]),
  );
});

it('an upgrade sends the present sellers, and the words of running sales', async () => {
  const { id, title, items } = await at.armed();
  await at.client.request('saveShop', callOf({ actor: merchant, body: seller }));
  await runStatements(announceOffers, at.service.get(Database));
  // Any change wakes the relay of the outbox.
  await patch(id, { description: 'Changed' });
  await eventually(() => {
    expect(at.messagesOf('sale.reworded', id)).toMatchObject([
      { title, items: items.map((item) => ({ itemId: item.id, title: item.title, imageUrl: item.imageUrl })) },
    ]);
    expect(sellers()).toContainEqual({ merchantId: merchant.accountId, fromMs: 0, seller });
  });
});
