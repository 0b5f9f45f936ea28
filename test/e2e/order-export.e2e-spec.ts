import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { read, utils } from '@e965/xlsx';
import { cellText } from '@floodgate/contracts/tables';
import { parse } from 'csv-parse/sync';
import { Api, expectStatus } from '../support/api.js';
import { floodgate } from '../support/cli.js';
import { eventually } from '../support/eventually.js';
import { sharedPlatform, type Platform } from '../support/platform.js';

/** Texts that programs take for a formula, a tag or a number. */
const recipient = {
  name: '=HYPERLINK("http://x")',
  phone: '+49 30 1',
  lines: ["=O'Neil", '<img src=x onerror=y>', '收'.repeat(200)],
  postalCode: '01067',
  city: "-O'Fallon",
  country: 'DE',
};
const expected = {
  name: recipient.name,
  phone: recipient.phone,
  address: recipient.lines[0],
  'address 2': recipient.lines[1],
  'address 3': recipient.lines[2],
  'postal code': recipient.postalCode,
  city: recipient.city,
  country: 'DE',
};

describe('promise: merchants get their paid orders as files, which say what the buyers have written', () => {
  let platform: Platform;
  let api: Api;
  const folder = mkdtempSync(path.join(tmpdir(), 'orders-'));
  beforeAll(async () => {
    platform = await sharedPlatform();
    api = new Api(platform.run);
  });
  afterAll(async () => {
    rmSync(folder, { recursive: true, force: true });
    await platform?.stop();
  });

  /** Pays an order of one or two items. */
  async function order(sale: { id: string; items: { id: string }[] }, quantities: readonly number[]) {
    const buyer = api.buyer();
    const items = quantities.map((quantity, at) => ({ itemId: sale.items[at]!.id, quantity }));
    const { reservationId: id } = expectStatus(202, await buyer.reserve(sale.id, items));
    await buyer.until(id, ['ORDERED']);
    expectStatus(200, await api.call('PUT', `/v1/orders/${id}/recipient`, { token: buyer.token, body: recipient }));
    await buyer.pay(id);
    return { id, buyer };
  }

  const cli = (...args: string[]) => floodgate(platform.run, ['orders', 'export', ...args], { roles: ['operator'] });

  /** The rows as objects, with the text that an upload would read from each cell. */
  const rowsOf = (file: string): Record<string, string>[] =>
    parse(readFileSync(file), { bom: true, columns: true, cast: (cell) => cellText(cell) });

  it('as CSV and xlsx, with a row for each item, and later only what is new or has changed', async () => {
    const price = { amount: 1250, currency: 'EUR' };
    const sale = await api.armedSale([{ title: '=Mug', price }, { price }], { recipient: 'address' });
    const { id, buyer } = await order(sale, [2, 1]);
    await eventually(async () =>
      expect(expectStatus(200, await api.admin('merchant', 'GET', `/orders?saleId=${sale.id}`)).items).toHaveLength(1),
    );
    const csv = path.join(folder, 'orders.csv');
    const made = await cli(csv, '--sale', sale.id, '--json');
    expect([made.err, made.exit]).toEqual(['', 0]);
    expect(made.json()).toMatchObject({ state: 'DONE', orders: 1, ordersExpected: 1, rows: 2 });
    const paidAt = expect.stringMatching(/^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d$/);
    const rows = rowsOf(csv);
    expect(rows).toEqual([
      expect.objectContaining({ order: id, item: '=Mug', quantity: '2', price: '12.50', amount: '37.50', ...expected }),
      expect.objectContaining({
        order: id,
        item: 'Item 2',
        quantity: '1',
        amount: '',
        'paid at (UTC)': paidAt,
        ...expected,
      }),
    ]);

    const xlsx = path.join(folder, 'orders.xlsx');
    expect((await cli(xlsx, '--sale', sale.id)).exit).toBe(0);
    const sheet = read(readFileSync(xlsx), { cellDates: true }).Sheets['Orders']!;
    const [row] = utils.sheet_to_json<Record<string, unknown>>(sheet);
    expect(row).toMatchObject({ order: id, quantity: 2, price: 12.5, amount: 37.5, ...expected });
    const at = row!['paid at (UTC)'] as Date;
    expect(at.toISOString().slice(0, 19).replace('T', ' ')).toBe(rows[0]!['paid at (UTC)']);

    // Changes of the second before an export may be in the next one, too.
    await eventually(async () => {
      const since = (await cli(path.join(folder, `${Date.now()}.csv`), '--sale', sale.id, '--json')).json().id;
      const again = path.join(folder, `${Date.now()}.csv`);
      expect((await cli(again, '--sale', sale.id, '--since', since)).exit).toBe(0);
      expect(rowsOf(again)).toEqual([]);
    });
    const { id: next } = await order(sale, [1]);
    const moved = { ...recipient, city: 'Kiel' };
    expectStatus(200, await api.call('PUT', `/v1/orders/${id}/recipient`, { token: buyer.token, body: moved }));
    const { id: since } = made.json();
    await eventually(async () => {
      const later = path.join(folder, `${Date.now()}.csv`);
      expect((await cli(later, '--sale', sale.id, '--since', since)).exit).toBe(0);
      expect(rowsOf(later).map((one) => [one['order'], one['city']])).toEqual([
        [next, recipient.city],
        [id, 'Kiel'],
        [id, 'Kiel'],
      ]);
    });
  });

  it('only their own, and bad requests say what is wrong', async () => {
    const post = (body: object, role = 'merchant') => api.admin(role, 'POST', '/order-exports', body);
    const { id } = expectStatus(202, await post({ format: 'csv' }));
    await eventually(async () =>
      expect(expectStatus(200, await api.admin('merchant', 'GET', `/order-exports/${id}`))).toMatchObject({
        state: 'DONE',
      }),
    );
    for (const place of [`/order-exports/${id}`, `/order-exports/${id}/file`]) {
      const other = api.as('m-other', 'merchant');
      expect((await api.call('GET', `/v1/admin${place}`, { token: other })).status).toBe(404);
      expect((await api.admin('buyer', 'GET', place)).status).toBe(403);
    }
    const errors: [object, number, string][] = [
      [{}, 400, '/format'],
      [{ format: 'pdf' }, 400, '/format'],
      [{ format: 'csv', sale: 'x' }, 400, '/sale'],
      [{ format: 'csv', since: 'unknown' }, 400, '/since'],
      [{ format: 'csv', saleId: 'unknown' }, 404, 'no such sale'],
    ];
    for (const [body, status, text] of errors) {
      const response = await post(body);
      expect([response.status, JSON.stringify(response.body)]).toEqual([status, expect.stringContaining(text)]);
    }
  });
});
