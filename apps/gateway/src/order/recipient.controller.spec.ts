import { afterAll, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import {
  refuse,
  type OrderView,
  type Recipient,
  type RecipientKind,
  type ReservationState,
  type ReservationView,
  type SaleView,
} from '@floodgate/contracts';
import { callOperation } from '../testing/contract.js';
import { aSale, bearer, startGateway, type Gateway } from '../testing/gateway-fixture.js';
import { FakeClient } from '../testing/fake.client.js';

const notFound = { ok: false as const, code: 'NOT_FOUND' as const, detail: 'no row' };
const address: Recipient = { name: '王小明', lines: ['<img src=x onerror=y>'], city: 'Dresden', country: 'DE' };
const client = new FakeClient();
let gateway: Gateway;
let state: ReservationState = 'ORDERED';

/** An order of `ann` in a sale of `shop` that asks for this. */
const orderIn = (requested?: RecipientKind): string => {
  const saleId = `Sale${requested ?? 'old'}`;
  gateway.catalogue.approved(aSale({ saleId, ...(requested ? { recipient: requested } : {}) }));
  return `${saleId}.${'r'.repeat(22)}`;
};
const put = (rid: string, body: object, account = 'ann', role = 'buyer') =>
  callOperation(gateway.app, 'setRecipient', { path: { id: rid }, headers: bearer(account, role), body });

beforeAll(async () => {
  gateway = await startGateway(client);
  const seen = { state, items: [{ itemId: 'ordered', quantity: 1 }] } as ReservationView;
  client
    .on('get-reservation', ({ accountId }) =>
      accountId === 'ann' ? { ok: true, value: { ...seen, state } } : notFound,
    )
    .on('find-reservation', () => ({ found: null, sure: true }))
    .on('list-sale-orders', ({ actor }) =>
      actor.accountId === 'shop'
        ? { ok: true, value: { items: [{ state, items: [{ itemId: 'ordered' }] } as OrderView], nextCursor: null } }
        : notFound,
    )
    .on('set-recipient', () => ({ ok: true, value: null }));
});
beforeEach(() => {
  state = 'ORDERED';
  client.asked.length = 0;
});
afterAll(() => gateway.close());

describe('the recipient of an order', () => {
  it('comes from its buyer or the shop, unchanged, and from no other account', async () => {
    const rid = orderIn('address');
    for (const [account, role] of [
      ['ann', 'buyer'],
      ['shop', 'merchant'],
    ] as const)
      expect((await put(rid, address, account, role)).json).toEqual({
        orderId: rid,
        asked: 'address',
        mayChange: true,
        recipient: address,
      });
    expect(client.bodies('set-recipient')[0]).toEqual({ rid, recipient: address, isReplaceable: false });
    expect(client.bodies('set-recipient')[1]).toMatchObject({ staff: { accountId: 'shop' } });
    for (const [account, role] of [
      ['bob', 'buyer'],
      ['bob', 'merchant'],
    ] as const)
      expect((await put(rid, address, account, role)).json.code).toBe('NOT_FOUND');
    expect(client.count('set-recipient')).toBe(2);
  });

  it.each<[RecipientKind | undefined, object, string[]]>([
    [undefined, { name: 'Ann' }, []],
    ['none', { name: 'Ann' }, []],
    ['contact', { name: 'Ann', phone: '=1+1' }, []],
    ['contact', { name: 'Ann' }, ['/mail']],
    ['address', { name: 'Ann' }, ['/lines', '/city', '/country']],
    ['none', { mail: 'ann' }, ['/name', '/mail']],
    ['none', { name: ' ', phone: '1\n2', lines: [], country: 'XX' }, ['/name', '/phone', '/lines', '/country']],
    ['none', { name: '字'.repeat(201), postalCode: 1067, fax: '1' }, ['/name', '/postalCode', '/fax']],
  ])('in a sale that asks for %s, %j has the errors %j', async (requested, body, paths) => {
    const response = await put(orderIn(requested), body);
    const errors: { path: string }[] = response.json.errors ?? [];
    expect(errors.map(({ path }) => path).toSorted()).toEqual(paths.toSorted());
    expect(client.count('set-recipient')).toBe(paths.length === 0 ? 1 : 0);
  });

  it.each(['EU', 'UN', 'ZZ', 'SU', 'DD', 'de', 'constructor'])('is refused with the country %s', async (country) => {
    const { json } = await put(orderIn('address'), { ...address, country }, 'shop', 'merchant');
    expect(json.errors).toEqual([
      { path: '/country', message: expect.stringContaining('country code'), reason: 'country-invalid' },
    ]);
    expect(client.count('set-recipient')).toBe(0);
  });

  // Only the form asks for China's province and phone number, because programs send addresses without them.
  it.each([
    ['XK', 'XK'],
    ['UK', 'GB'],
    ['CN', 'CN'],
  ])('with the country %s is stored with %s', async (sent, country) => {
    const recipient = { ...address, country };
    expect((await put(orderIn('address'), { ...address, country: sent })).json).toMatchObject({ recipient });
    expect(client.bodies('set-recipient')).toMatchObject([{ recipient }]);
  });

  it('is refused in a country that the sale does not serve, unless the order has only vouchers', async () => {
    const shipping = { fee: { amount: 0, currency: 'GBP' }, freeFrom: null, countries: ['GB', 'IE'] };
    const orderOf = (kind: 'goods' | 'voucher'): string => {
      const item = aSale().items[0]!;
      const items = [
        { ...item, itemId: 'other', kind: 'goods' as const },
        { ...item, itemId: 'ordered', kind },
      ];
      gateway.catalogue.approved(aSale({ saleId: kind, shipping, items }));
      return `${kind}.${'r'.repeat(22)}`;
    };
    const goods = orderOf('goods');
    const voucher = orderOf('voucher');
    for (const who of [
      ['ann', 'buyer'],
      ['shop', 'merchant'],
    ])
      expect((await put(goods, address, ...who)).json.errors).toEqual([
        {
          path: '/country',
          message: 'this sale does not ship to Germany, only to GB, IE',
          reason: 'country-not-served',
          params: { country: 'DE', served: ['GB', 'IE'] },
        },
      ]);
    expect((await put(goods, { ...address, country: undefined })).json.errors).toMatchObject([{ path: '/country' }]);
    expect(client.count('set-recipient')).toBe(0);
    for (const [rid, body] of [
      [goods, { ...address, country: 'UK' }],
      [goods, { name: 'Ann' }],
      [voucher, address],
    ] as const)
      expect((await put(rid, body)).json.orderId).toBe(rid);
  });

  it('decides the tax only in a sale with rates by country', async () => {
    const countryTaxRates = [{ country: 'DE', insteadOf: 20, taxRate: 19 }];
    const shipping = { fee: { amount: 0, currency: 'GBP' }, freeFrom: null, countries: null, countryTaxRates };
    const items = [{ ...aSale().items[0]!, itemId: 'ordered', kind: 'goods' as const }];
    gateway.catalogue.approved(aSale({ saleId: 'taxed', shipping, items }));
    await put(`taxed.${'r'.repeat(22)}`, address);
    await put(orderIn('address'), address);
    expect(client.bodies('set-recipient').map(({ isTaxedByCountry }) => isTaxedByCountry)).toEqual([true, undefined]);
  });

  it('can be given long after the sale, when the catalogue has forgotten it', async () => {
    const sale = {
      state: 'ENDED',
      closesAt: '2020-01-01T00:00:00.000Z',
      recipient: 'address',
      shipping: { fee: { amount: 0, currency: 'GBP' }, freeFrom: null, countries: ['DE'] },
      items: [{ id: 'ordered', kind: 'goods' }],
    } as SaleView;
    client.on('get-sale', () => ({ ok: true, value: sale }));
    const rid = `Forgotten.${'r'.repeat(22)}`;
    expect((await put(rid, { ...address, country: 'FR' })).json.errors).toMatchObject([{ path: '/country' }]);
    expect((await put(rid, address)).json).toMatchObject({ asked: 'address', recipient: address });
  });

  it('says that the records of a purged sale were deleted', async () => {
    const rid = orderIn('address');
    client.on('find-sold-sales', ({ saleIds }) => ({ sales: [], purged: saleIds }));
    const read = await callOperation(gateway.app, 'getRecipient', {
      path: { id: rid },
      headers: bearer('bob', 'buyer'),
    });
    for (const { json } of [read, await put(rid, address, 'bob')])
      expect(json).toMatchObject({ status: 404, detail: 'The records of this sale were deleted.' });
  });

  it('cannot change after the release of the order, and is unavailable without the fulfilment service', async () => {
    const rid = orderIn('contact');
    const read = () =>
      callOperation(gateway.app, 'getRecipient', { path: { id: rid }, headers: bearer('ann', 'buyer') });
    expect((await read()).json.code).toBe('UNAVAILABLE');
    client.on('get-recipient', () => ({ recipient: null, isPacked: false }));
    expect((await read()).json).toEqual({ orderId: rid, asked: 'contact', mayChange: true, recipient: null });
    state = 'RELEASED';
    expect((await read()).json.mayChange).toBe(false);
    expect((await put(rid, { name: 'Ann', phone: '1' })).json).toMatchObject({
      code: 'INVALID_TRANSITION',
      state,
    });
  });
});

describe('a buyer who has paid', () => {
  it.each<[RecipientKind, Recipient | null, number]>([
    ['address', null, 202],
    ['address', address, 409],
    ['contact', null, 409],
    ['none', null, 409],
  ])(
    'in a sale that asks for %s, with the recipient %j, gets %i for a cancellation',
    async (requested, recipient, status) => {
      const id = orderIn(requested);
      client
        .on('cancel-order', () => refuse('INVALID_TRANSITION', 'order-not-cancellable', { state: 'PAID' }))
        .on('get-recipient', () => ({ recipient, isPacked: false }))
        .on('cancel-paid-order', () => ({ ok: true, value: { replayed: false, cancelled: { id, state: 'PAID' } } }));
      const headers = { ...bearer('ann', 'buyer'), 'idempotency-key': 'key-of-ann' };
      expect((await callOperation(gateway.app, 'cancelOrder', { path: { id }, headers })).status).toBe(status);
      expect(client.count('get-recipient')).toBe(requested === 'address' ? 1 : 0);
    },
  );
});
