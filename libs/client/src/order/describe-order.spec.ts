import { orderNumber as platformNumber } from '@floodgate/contracts';
import { expect, it } from '@jest/globals';
import { describeOrder } from './describe-order.js';
import { orderNumber } from './order-number.js';
import type { OrderFacts, OrderStatus } from './order-status.js';

const amount = { amount: 500, currency: 'EUR' };
const refund = { amount, madeAt: null, arrivesBy: null };
const parcel = (state: 'packed' | 'shipped' | 'delivered', trackingNumber = 'A1') => ({
  state,
  carrier: 'DHL',
  trackingNumber,
});
const goods = { kind: 'goods', owed: 1 } as const;
const voucher = { kind: 'voucher', owed: 1 } as const;

it.each<[string, Partial<OrderFacts>, OrderStatus, unknown[]]>([
  ['all money is on its way back', { refund, lacksRecipient: true, lines: [goods] }, 'refunded', []],
  [
    'a free order waits at the counter',
    { atPickup: true, notes: ['Hall 2', 'Hall 2', undefined] },
    'to-collect',
    ['Pickup: Hall 2'],
  ],
  ['the goods have left, and the parcel is not known', { lines: [{ ...goods, owed: 0 }] }, 'paid', []],
  [
    'codes come before the goods',
    { state: 'FULFILLED', lines: [goods, voucher] },
    'codes-ready',
    ['The shop is preparing your items.'],
  ],
  [
    'a parcel has left without an address',
    { lacksRecipient: true, parcels: [parcel('shipped')] },
    'shipped',
    ['Tracking: DHL A1'],
  ],
  [
    'one of two parcels has arrived',
    { parcels: [parcel('delivered'), parcel('shipped', 'B2')] },
    'shipped',
    ['Tracking: DHL A1 (arrived)', 'Tracking: DHL B2'],
  ],
  [
    'the sale is withdrawn after the delivery',
    { state: 'FULFILLED', saleWithdrawn: true },
    'fulfilled',
    [expect.stringContaining('yours to keep')],
  ],
  [
    "its payment has failed in the shop's checkout",
    { state: 'RELEASED', reason: 'cancelled-by-buyer', cause: 'payment-declined' },
    'ended',
    [expect.stringContaining('payment')],
  ],
  [
    'a later release has a new cause',
    { state: 'RELEASED', reason: 'cancelled-by-buyer', cause: 'new' },
    'ended',
    ['The items were released when this order was cancelled.'],
  ],
])('describes an order if %s', (_when, facts, status, details) => {
  expect(describeOrder({ state: 'PAID', reason: null, ...facts }, 'en')).toMatchObject({ status, details });
});

it.each([
  ['UPS', '1Z 999 AA1', 'https://www.ups.com/track?tracknum=1Z999AA1'],
  ['Post.ch', '99.34.12', 'https://service.post.ch/ekp-web/ui/entry/search/99.34.12'],
  ['顺丰速运', 'SF12', 'https://www.kuaidi100.com/chaxun?com=shunfeng&nu=SF12'],
  ['Upstairs Couriers', 'A1', undefined],
  ['UPS', 'A1&next=https://other.example', undefined],
])('links the parcel %s %s to %s', (carrier, trackingNumber, url) => {
  const parcels = [{ state: 'shipped', carrier, trackingNumber }] as const;
  const { details, links } = describeOrder({ state: 'PAID', reason: null, parcels }, 'en');
  expect(links).toEqual(url ? [{ text: details[0], url }] : []);
});

it('numbers orders as the platform does', () => {
  const characters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';
  const ids = Array.from(characters, (_, at) => `S1.${characters.slice(0, at + 1)}`);
  expect(ids.map(orderNumber)).toEqual(ids.map(platformNumber));
});

it('promises no delivery after the buyer has withdrawn from everything', () => {
  const paid: OrderFacts = { state: 'PAID', reason: null, lines: [goods], buyerWithdrawals: [{ state: 'open' }] };
  const title = 'You have withdrawn from this order.';
  expect(describeOrder({ ...paid, lacksRecipient: true }, 'en')).toMatchObject({ status: 'paid', title, details: [] });
  expect(describeOrder({ ...paid, parcels: [parcel('shipped')] }, 'en')).toMatchObject({
    title,
    details: ['Tracking: DHL A1'],
  });
  const keepsUnits: Partial<OrderFacts>[] = [
    { withdrawable: [{ itemId: 'S1-1', quantity: 1 }] },
    { buyerWithdrawals: [{ state: 'answered' }, { state: 'open' }] },
  ];
  for (const more of keepsUnits)
    expect(describeOrder({ ...paid, ...more }, 'en').details).toEqual(['The shop is preparing your items.']);
});
