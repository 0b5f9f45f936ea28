import { describe, expect, it } from '@jest/globals';
import type { SaleDefaults, ShopFacts } from '@floodgate/contracts';
import type { SaleContent } from '../sale/sale.js';
import { completeRequest } from './complete-request.js';
import { inputOf, readSaleInput, readSalePatch } from '../sale/draft/sale-input.js';

const eur = (amount: number) => ({ amount, currency: 'EUR' });
const mug = { skuId: 'mug', title: 'Mug', kind: 'goods', price: eur(900), quota: 50 };
const voucher = { ...mug, skuId: 'dinner', kind: 'voucher' };
const sizes = ['42', '43'].map((value) => ({
  ...mug,
  skuId: value,
  title: undefined,
  product: 'Runner',
  options: [{ name: 'Size', value }],
}));
const short = {
  title: 'Drop',
  opensAt: '2090-01-01T10:00:00.000Z',
  closesAt: '2090-01-01T12:00:00.000Z',
  items: [mug],
};
const long = { merchantId: 'ann', mode: 'race', limits: {}, challenge: 'none', paymentWindowSeconds: 600 };
const raffle = { mode: 'lottery', entriesCloseAt: '2090-01-01T11:00:00.000Z' };
const pickup = { payment: 'at-pickup', collectBy: '2090-01-02T10:00:00.000Z' };
const shipping = { fee: eur(490), freeFrom: null, countries: ['DE'] };
const saved = {
  currency: 'EUR',
  shipping,
  recipient: 'contact',
  limits: { perAccount: 4, perIp: 9 },
  paymentWindowSeconds: 300,
  winnersWindowSeconds: 7_200,
  afterDecline: 'release',
  latePayment: 'reacquire',
  challenge: 'none',
  description: 'Made in Porto.',
  sizeGuideUrl: 'https://ember.example/sizes',
  taxRate: 19,
  productLimit: 2,
  deliveryNote: 'Ships on Monday.',
} satisfies SaleDefaults;

const read = (changes: object, shop: Partial<ShopFacts> = {}) => {
  const facts = { saved: {}, hasOwnCheckout: false, notifiesWinners: true, ...shop };
  return readSaleInput(completeRequest({ ...short, ...changes }, 'ann', facts), 'ann');
};
function resolved(changes: object, shop?: Partial<ShopFacts>): SaleContent {
  const outcome = read(changes, shop);
  if (!outcome.ok) throw new Error(JSON.stringify(outcome));
  return outcome.value;
}

describe('without saved defaults', () => {
  it.each<[string, object, object]>([
    [
      'a title, two times and items are enough',
      {},
      {
        merchantId: 'ann',
        mode: 'race',
        paymentWindowSeconds: 600,
        winnersWindowSeconds: 43_200,
        afterDecline: 'retry',
        challenge: 'proof-of-work',
        recipient: 'address',
        limits: { unpaidReservations: 3 },
        items: [{ perAccount: 1 }],
      },
    ],
    ['variants share their limit', { items: sizes }, { items: [{ productLimit: 1 }, { productLimit: 1 }] }],
    [
      "one variant's limit replaces the default of its product only",
      { items: [{ ...sizes[0], perAccount: 3 }, sizes[1], mug] },
      { items: [{ perAccount: 3, productLimit: undefined }, { productLimit: undefined }, { perAccount: 1 }] },
    ],
    [
      'a purchase limit replaces the product limit',
      { limits: { perAccount: 2 } },
      { limits: { perAccount: 2, unpaidReservations: 3 }, items: [{ perAccount: null }] },
    ],
    ['a rate limit is no purchase limit', { limits: { attemptsPerMinute: 9 } }, { items: [{ perAccount: 1 }] }],
    ['a raffle gives its winners 12 hours', raffle, { paymentWindowSeconds: 43_200 }],
    ['a shipping fee needs an address', { ...long, shipping: { fee: eur(490) } }, { recipient: 'address' }],
    ['a pickup asks for a name', pickup, { recipient: 'contact' }],
    ['the long form asks for no address', long, { recipient: 'none', afterDecline: 'retry' }],
    [
      'the time to pay fits the waitlist',
      { waitlistEndsAt: '2090-01-01T12:02:00.000Z' },
      { paymentWindowSeconds: 120 },
    ],
  ])('%s', (_name, changes, expected) => {
    expect(resolved(changes)).toMatchObject(expected);
  });

  it('empty limits mean no limits', () => {
    const { limits, items } = resolved({ limits: {} });
    expect([limits, items[0]!.perAccount]).toEqual([{}, null]);
  });

  it('winners get no long window if nobody tells them', () => {
    expect(resolved({}, { notifiesWinners: false }).winnersWindowSeconds).toBeUndefined();
  });
});

describe('with saved defaults', () => {
  const { currency: _currency, taxRate, productLimit, deliveryNote, ...terms } = saved;
  const items = [{ taxRate, perAccount: productLimit, deliveryNote }];
  const inYen = [{ ...mug, price: { amount: 900, currency: 'JPY' } }];
  const unshipped = { shipping: null, recipient: 'none' };

  it.each<[string, object, object]>([
    ['a sale gets all of them', {}, { ...terms, items }],
    ['so does the long form', long, { shipping, recipient: 'contact', limits: saved.limits, items }],
    [
      'null wins',
      {
        shipping: null,
        winnersWindowSeconds: null,
        limits: { perIp: null },
        items: [{ ...mug, taxRate: null, perAccount: null, deliveryNote: null }],
      },
      {
        shipping: null,
        winnersWindowSeconds: undefined,
        limits: { perAccount: 4, perIp: null },
        items: [{ taxRate: undefined, perAccount: null, deliveryNote: undefined }],
      },
    ],
    ['a fee stays in its currency', { items: inYen }, { shipping: null }],
    ['vouchers are not shipped', { items: [voucher] }, { ...unshipped, items: [{ deliveryNote: undefined }] }],
    ['a shop that takes the payment ships by itself', { payment: 'shop' }, unshipped],
    ['countries of delivery need an address', { shipping }, { recipient: 'address' }],
    ['one per household needs an address', { onePerHousehold: true }, { recipient: 'address' }],
  ])('%s', (_name, changes, expected) => {
    expect(resolved(changes, { saved })).toMatchObject(expected);
  });

  it('a shop with its own checkout gets no recipient and no shipping', () => {
    expect(resolved({}, { saved, hasOwnCheckout: true })).toMatchObject({ ...unshipped, items });
  });

  it('no type, payment or kind of sale becomes invalid', () => {
    for (const type of [{}, { firstCome: true }, raffle])
      for (const sold of [{}, pickup, { payment: 'shop' }, { items: [voucher] }, { items: [voucher, ...sizes] }])
        for (const shop of [{}, { saved }]) expect(read({ ...type, ...sold }, shop)).toMatchObject({ ok: true });
  });
});

it.each([raffle, { firstCome: true }])("a draft with the default winners' window can become %j", (patch) => {
  expect(readSalePatch(inputOf(resolved({})), patch, 'ann')).toMatchObject({ ok: true });
});

it.each([
  [{ limits: null }, '/limits'],
  [{ mode: 'auction' }, '/mode'],
  [{ items: [{ ...mug, quota: -1 }] }, '/items/0/quota'],
])('no default hides the error in %j', (changes, path) => {
  expect(read(changes, { saved })).toMatchObject({ extra: { errors: [{ path }] } });
});
