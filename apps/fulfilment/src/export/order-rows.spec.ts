import { expect, it } from '@jest/globals';
import { moneyView, orderMoneyOf, orderNumber, type OrderDocumentView } from '@floodgate/contracts';
import { columnNames, rowsOf } from './order-rows.js';

const eur = (amount: number) => ({ amount, currency: 'EUR' });
const cell = (digits: string) => ({ digits, decimals: 2 });

it('names the account, the payment and each refund of an order, and keeps a second payment out of its sums', () => {
  const item = { itemId: 'S-1', skuId: 'mug', title: 'Mug', quantity: 1, price: eur(500) };
  const payment = { taken: 1_000, returned: 300, waiting: 50, plainRefunds: 350 };
  const order = {
    id: 'S.1',
    accountId: 'ann',
    sale: { title: 'Mugs' },
    state: 'PAID',
    paidAt: null,
    amount: eur(1_200),
    items: [item, { ...item, itemId: 'S-2' }],
    lines: [],
    payments: [
      { id: 'declined', provider: 'stripe', state: 'DECLINED', pays: false },
      { id: 'first', provider: 'stripe', state: 'CAPTURED', pays: true },
      { id: 'second', provider: 'outside', state: 'REFUNDED', pays: false },
    ],
    money: moneyView(orderMoneyOf({ price: 1_200, charges: [{ kind: 'shipping', amount: 90 }], payment }), 'EUR'),
    refunds: [
      { paymentId: 'second', amount: eur(1_000), madeAt: '2026-11-30T08:00:00.000Z' },
      { paymentId: 'first', amount: eur(300), madeAt: '2026-12-01T09:30:15.250Z' },
      { paymentId: 'first', amount: eur(50), madeAt: null },
    ],
  } as unknown as OrderDocumentView;
  const rows = rowsOf(order).map((row) => Object.fromEntries(columnNames.map((name, at) => [name, row[at]])));
  const named = { account: 'ann', provider: 'stripe', payment: 'first' };
  expect(rows).toMatchObject([
    {
      ...named,
      taken: cell('10.00'),
      returned: cell('3.00'),
      waiting: cell('0.50'),
      refunded: cell('3.50'),
      shipping: cell('0.90'),
      discount: cell('2.00'),
      kept: cell('6.50'),
      refunds: '3.00; 0.50',
      'refunded at (UTC)': '2026-12-01 09:30:15; waiting',
      'other payments': 'second',
    },
    { ...named, taken: null, refunded: null, refunds: null },
  ]);
});

it.each([
  ['paid', { state: 'PAID' }, { owed: 2, dropped: 1, refunded: 1 }, ['2', '1']],
  ['paid, of vouchers', { state: 'FULFILLED' }, { kind: 'voucher', owed: 3 }, ['0', '0']],
  ['waiting for its pickup', { state: 'ORDERED', atPickup: true, paidAt: null }, {}, ['3', '0']],
  ['refunded', { state: 'RELEASED' }, { dropped: 3 }, ['0', '3']],
])('has the units to pack and the refunded ones of an order that is %s', (_, more, line, units) => {
  const order = {
    id: 'S.1',
    sale: {},
    paidAt: '2026-12-01T09:30:15.250Z',
    amount: eur(1),
    payments: [],
    refunds: [],
    ...more,
    money: { taken: eur(1), returned: eur(0), waiting: eur(0), refunded: eur(0), charges: [] },
    items: [{ itemId: 'S-1', quantity: 3, price: eur(1) }],
    lines: [{ itemId: 'S-1', kind: 'goods', ordered: 3, out: 0, dropped: 0, owed: 0, ...line }],
  } as unknown as OrderDocumentView;
  const cells = ['units to pack', 'units refunded'].map((name) => rowsOf(order)[0]![columnNames.indexOf(name)]);
  expect(cells).toMatchObject(units.map((digits) => ({ digits })));
  expect(rowsOf(order)[0]![columnNames.indexOf('short number')]).toBe(orderNumber(order.id));
});

it('has only one column that an upload of parcels can take for the order', () => {
  expect(columnNames.filter((name) => name.includes('order'))).toEqual(['order']);
});

it('has the address as its country writes it', () => {
  const order = {
    id: 'S.1',
    sale: {},
    paidAt: null,
    amount: eur(1),
    payments: [],
    refunds: [],
    money: { taken: eur(1), returned: eur(0), waiting: eur(0), refunded: eur(0), charges: [] },
    items: [{ itemId: 'S-1', quantity: 3, price: eur(1) }],
    lines: [],
    recipient: { name: 'Ann', lines: ['1 Loop'], city: 'Cupertino', region: 'CA', postalCode: '95014', country: 'US' },
  } as unknown as OrderDocumentView;
  const at = columnNames.indexOf('full address');
  expect(at).toBeGreaterThan(columnNames.indexOf('cause'));
  expect(rowsOf(order)[0]![at]).toBe('Ann, 1 Loop, Cupertino, CA 95014, United States');
});
