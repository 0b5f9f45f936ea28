import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { parse } from 'csv-parse/sync';
import { Api, expectStatus, type Buyer } from '../support/api.js';
import { floodgate } from '../support/cli.js';
import { eventually } from '../support/eventually.js';
import { sharedPlatform, type Platform } from '../support/platform.js';

const eur = (amount: number) => ({ amount, currency: 'EUR' });
const figures = (net: number, tax: number) => ({ net, tax, gross: net + tax });
const variant = 'Runner (Ember, 42)';
const options = [
  { name: 'Colour', value: 'Ember' },
  { name: 'Size', value: '42' },
];
/** Of a shoe with shipping and two books, after one book and the fee were refunded. */
const afterRefund = [
  { rate: 19, charged: figures(10_500, 1_995), refunded: figures(500, 95), kept: figures(10_000, 1_900) },
  { rate: 7, charged: figures(2_000, 140), refunded: figures(1_000, 70), kept: figures(1_000, 70) },
];

describe('promise: order, mail, receipt, events, export and report have the same net, tax and gross', () => {
  const merchantId = `m-${randomUUID()}`;
  let platform: Platform;
  let api: Api;
  let sale: Awaited<ReturnType<Api['armedSale']>>;
  let buyer: Buyer;
  let id: string;

  const asMerchant = (method: string, place: string, body?: unknown) =>
    api.call(method, `/v1/admin${place}`, { token: api.as(merchantId, 'merchant'), body, key: randomUUID() });
  const read = async (place: string) => expectStatus(200, await asMerchant('GET', place));
  const receiptOf = (orderId: string, { token }: Buyer) => api.call('GET', `/v1/orders/${orderId}/receipt`, { token });
  const refund = async (orderId: string, what: object) =>
    expectStatus(202, await asMerchant('POST', `/orders/${orderId}/refund`, { reason: 'A note of staff', ...what }));

  async function reserve(by: Buyer, quantities: readonly number[]): Promise<string> {
    const items = quantities.map((quantity, at) => ({ itemId: sale.items[at]!.id, quantity }));
    const { reservationId } = expectStatus(202, await by.reserve(sale.id, items));
    await by.until(reservationId, ['ORDERED']);
    return reservationId;
  }

  /** Without a mail server, mails go to the log. */
  const mailOf = (orderId: string, kind: string): Promise<string> =>
    eventually(() => {
      const lines = readFileSync(path.join(platform.logDir, 'notification.log'), 'utf8').split('\n');
      const reported = lines.filter((line) => line.includes(orderId)).flatMap((line) => JSON.parse(line).told ?? []);
      const mail = reported.find((one) => one.rid === orderId && one.kind.startsWith(kind));
      expect(mail).toBeDefined();
      return mail.body;
    });

  beforeAll(async () => {
    platform = await sharedPlatform();
    api = new Api(platform.run);
    const shop = { name: 'Runners', legalName: 'Runners GmbH', address: ['Hof 1', '01067 Dresden'], taxNumber: 'DE1' };
    expectStatus(200, await asMerchant('PUT', '/shop', shop));
    const shoe = { title: undefined, product: 'Runner', options, price: eur(11_900), taxRate: 19 };
    const shipping = { fee: eur(595), taxRate: 19 };
    sale = await api.armedSale([shoe, { title: 'Book', price: eur(1_070), taxRate: 7 }], {
      merchantId,
      shipping,
      recipient: 'none',
    });
    buyer = api.buyer();
    id = await reserve(buyer, [1, 2]);
    await buyer.pay(id);
    await mailOf(id, 'paid');
    await refund(id, { items: [{ itemId: sale.items[1]!.id, quantity: 1 }], shipping: true });
  });
  afterAll(() => platform?.stop());

  it('buyers see the rates and the seller, and mails name the variant and the tax', async () => {
    expect(expectStatus(200, await api.call('GET', `/v1/sales/${sale.id}/description`))).toMatchObject({
      items: [{ taxRate: 19 }, { taxRate: 7 }],
      shop: { legalName: 'Runners GmbH', address: ['Hof 1', '01067 Dresden'], taxNumber: 'DE1' },
    });
    expect((await mailOf(id, 'paid')).split('\n')).toEqual(
      expect.arrayContaining([
        `1 × ${variant}`,
        'Includes VAT at 19%: €19.95 (net €105.00, gross €124.95)',
        'Includes VAT at 7%: €1.40 (net €20.00, gross €21.40)',
      ]),
    );
    expect((await mailOf(id, 'part-refunded')).split('\n').filter((line) => line.includes('19%'))).toEqual([
      'VAT at 19% in all refunds: €0.95 (net €5.00, gross €5.95)',
      'VAT at 19% after refunds: €19.00 (net €100.00, gross €119.00)',
    ]);
  });

  it('only the buyer of a paid order gets its receipt, without the notes of staff', async () => {
    const receipt = expectStatus(200, await receiptOf(id, buyer));
    expect(receipt).toMatchObject({
      items: [{ title: variant, taxRate: 19 }, { taxRate: 7 }],
      shipping: eur(595),
      tax: afterRefund,
      paid: eur(14_635),
      refunds: [{ amount: eur(1_665), shipping: eur(595) }],
      kept: eur(12_970),
    });
    expect(JSON.stringify(receipt)).not.toContain('A note of staff');
    const other = api.buyer();
    expect((await receiptOf(id, other)).status).toBe(404);
    const unpaid = await reserve(other, [1]);
    expect(expectStatus(409, await receiptOf(unpaid, other))).toMatchObject({ state: 'ORDERED' });
    expect(await read(`/orders/${unpaid}`)).not.toHaveProperty('tax');
  });

  it('staff get them in the document that packing slips print, in events, in the file and in the command line', async () => {
    expect(await read(`/orders/${id}`)).toMatchObject({ items: [{ title: variant }, {}], tax: afterRefund });
    await eventually(async () =>
      expect((await read('/events?after=0')).items).toContainEqual(
        expect.objectContaining({ type: 'order.paid', data: expect.objectContaining({ tax: afterRefund }) }),
      ),
    );
    const file = `/order-exports/${expectStatus(202, await asMerchant('POST', '/order-exports', { format: 'csv' })).id}`;
    await eventually(async () => expect((await read(file)).state).toBe('DONE'));
    expect(parse(await read(`${file}/file`), { columns: true, bom: true })).toMatchObject([
      {
        item: variant,
        'tax rate': '19',
        net: '125.00',
        tax: '21.35',
        'tax refunded': '1.65',
        'net kept': '110.00',
        rates: '19; 7',
        'tax by rate': '19.95; 1.40',
        'gross refunded by rate': '5.95; 10.70',
      },
      { item: 'Book', 'tax rate': '7', net: '', rates: '' },
    ]);
    const { out } = await floodgate(platform.run, ['orders', 'show', id], { roles: ['operator'] });
    expect(out).toMatch(/tax 7%, kept +net 10.00, tax 0.70, gross 10.70 EUR/);
  });

  it('a rate cannot change, the report follows a changed price, and a complete refund leaves no tax', async () => {
    const { items } = await read(`/sales/${sale.id}`);
    const change = (shoe: object) =>
      asMerchant('PATCH', `/sales/${sale.id}`, { items: [{ ...items[0], ...shoe }, items[1]] });
    expect(await change({ taxRate: 7 })).toMatchObject({
      status: 409,
      body: { detail: expect.stringContaining('taxRate') },
    });
    expect(expectStatus(400, await change({ taxRate: 119 })).errors).toMatchObject([{ path: '/items/0/taxRate' }]);
    const { proposal } = expectStatus(200, await change({ price: eur(5_950) }));
    expectStatus(
      200,
      await api.admin('approver', 'POST', `/sales/${sale.id}/proposal/approve`, { proposedAt: proposal.proposedAt }),
    );
    await eventually(async () => {
      const sold = expectStatus(200, await api.call('GET', `/v1/sales/${sale.id}/description`));
      expect(sold.items[0].price).toEqual(eur(5_950));
    });
    const second = await eventually(async () => {
      const orderId = await reserve(buyer, [1]);
      expect((await read(`/orders/${orderId}`)).amount).toEqual(eur(6_545));
      return orderId;
    });
    await buyer.pay(second);
    await refund(second, { units: 'sell' });
    expect(await mailOf(second, 'closed')).toContain('VAT at 19% in all refunds: €10.45 (net €55.00, gross €65.45)');
    const { money, tax } = await read(`/sales/${sale.id}/report`);
    const kept = eur(money.taken.amount - money.returned.amount - money.waiting.amount);
    const keptTax = eur(tax[0].kept.tax + tax[1].kept.tax);
    expect((await read(`/sales/${sale.id}/result`)).money).toMatchObject({ taken: money.taken, kept, tax: keptTax });
    expect((await read(`/sale-totals?saleIds=${sale.id},unknown`)).items).toMatchObject([{ saleId: sale.id, kept }]);
    expect(tax).toEqual([
      { ...afterRefund[0], charged: figures(16_000, 3_040), refunded: figures(6_000, 1_140) },
      afterRefund[1],
    ]);
  });

  it('they follow the country of the address, without which nobody can pay', async () => {
    const countryTaxRates = [{ country: 'AT', insteadOf: 19, taxRate: 20 }];
    const shipping = { fee: eur(600), countries: ['DE', 'AT'], countryTaxRates };
    sale = await api.armedSale([{ title: 'Mug', price: eur(1_200), taxRate: 19 }], { merchantId, shipping });
    const austrian = api.buyer();
    const swiss = api.buyer();
    const served = await reserve(austrian, [1]);
    const unserved = await reserve(swiss, [1]);
    const setCountry = (orderId: string, { token }: Buyer, country: string) =>
      api.call('PUT', `/v1/orders/${orderId}/recipient`, {
        token,
        body: { name: 'Ann', lines: ['Ring 1'], city: 'Town', country },
      });
    const cancel = (orderId: string, { token }: Buyer) =>
      api.call('POST', `/v1/orders/${orderId}/cancel`, { token, key: randomUUID() });
    expectStatus(200, await setCountry(served, austrian, 'AT'));
    expectStatus(400, await setCountry(unserved, swiss, 'CH'));
    expect(expectStatus(409, await swiss.startPayment(unserved)).reason).toBe('address-needed-to-pay');
    await austrian.pay(served);
    const tax = [{ rate: 20, country: 'AT', charged: figures(1_500, 300) }];
    expect(await mailOf(served, 'paid')).toContain('Includes VAT at 20% · Austria: €3.00');
    expect(expectStatus(200, await receiptOf(served, austrian))).toMatchObject({
      items: [{ taxRate: 20 }],
      chargeTaxRates: [{ kind: 'shipping', rate: 20 }],
      tax,
    });

    expectStatus(409, await cancel(served, austrian));
  });
});
