import type { Schemas } from '@floodgate/client';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { eventually } from '../../support/eventually.js';
import { inBerlin, layoutErrors, looks, SceneTabs, type Look } from '../scene-tabs.js';
import { fake } from './fake.js';
import { oddRecipient, withRecipient, type Scene } from './scenes.js';

describe('the address form', () => {
  let tabs: SceneTabs;
  /** The paths that the page has requested, after their methods. */
  let requests: string[];
  beforeAll(async () => {
    tabs = await SceneTabs.start();
  });
  afterAll(() => tabs?.close());

  async function open(made: Scene, countries: string[], look: Look = inBerlin): Promise<Page> {
    made.sale.shop = { name: 'Hearth', ...made.sale.shop, countries };
    const gateway = fake(made);
    requests = [];
    const respond: typeof gateway.answer = (route) => {
      const request = `${route.request().method()} ${new URL(route.request().url()).pathname}`;
      requests.push(request);
      // The payment is refused, so that the page stays.
      if (!/^POST .*payment/.test(request)) return gateway.answer(route);
      return route.fulfill({ status: 403, json: { code: 'FORBIDDEN', type: 'urn:floodgate:problem' } });
    };
    const page = await tabs.open({ ...gateway, answer: respond }, '/#/sale/S1', look);
    await page.locator('.recipient .heading').waitFor();
    return page;
  }
  const field = (page: Page, name: string) => page.locator(`.recipient [name=${name}]`);
  const fill = async (page: Page, texts: Record<string, string>): Promise<void> => {
    for (const [name, text] of Object.entries(texts)) await field(page, name).fill(text);
  };
  const pay = (page: Page) => page.getByRole('button', { name: 'Pay £19.99' }).first().click();
  const writes = () => requests.flatMap((one) => /^(?:PUT|POST) .*(recipient|payment)/.exec(one)?.[1] ?? []);
  const invalid = (page: Page) =>
    page
      .locator('[aria-invalid=true]')
      .evaluateAll((fields) => fields.map((one: { name: string }) => one.name).join(' '));

  it("offers the shop's countries first, and loads only the regions of the chosen country", async () => {
    const made = withRecipient('ORDERED');
    const page = await open(made, ['XK', 'US'], { ...looks[3], timezoneId: 'UTC' });
    const names = await field(page, 'country').locator('option').allTextContents();
    expect(names.slice(1, 4)).toEqual(['Kosovo', 'United States', 'Afghanistan']);
    expect(await field(page, 'country').inputValue()).toBe('');
    await field(page, 'country').selectOption('US');
    await page.getByLabel('State', { exact: true }).selectOption('California');
    await fill(page, { name: 'Ann', lines: '1 Loop', city: 'Cupertino', postalCode: '9501' });
    await fill(page, { phone: 'abc', mail: 'anna@gmail,com' });
    await page.keyboard.press('Enter');
    await page.getByText('such as 95014').waitFor();
    expect([await invalid(page), writes()]).toEqual(['postalCode phone mail', []]);
    expect(await layoutErrors(page, 'address-with-faults')).toEqual([]);
    await fill(page, { phone: '', mail: '', postalCode: '95014' });
    await page.keyboard.press('Enter');
    await page.getByText('Cupertino, CA 95014').waitFor();
    expect(requests.flatMap((one) => /regions-(\w\w)/.exec(one)?.[1] ?? [])).toEqual(['US']);
  });

  it('needs a province and a phone number in China', async () => {
    const made = withRecipient('PAID');
    const page = await open(made, ['CN'], { ...looks[2], timezoneId: 'Asia/Shanghai' });
    await fill(page, { name: '王小明', lines: '南山区科技路1号', city: '深圳市' });
    await page.keyboard.press('Enter');
    await eventually(async () => expect(await invalid(page)).toBe('region phone'));
    expect(await layoutErrors(page, 'address-in-china')).toEqual([]);
    await field(page, 'region').selectOption('广东省');
    await fill(page, { phone: '138 0013 8000' });
    await page.keyboard.press('Enter');
    await page.getByText('广东省深圳市').waitFor();
    expect(made.recipient).toMatchObject({ country: 'CN', region: '广东省', phone: '138 0013 8000' });
  });

  it('asks a buyer without an address before paying, and lets the buyer pay first', async () => {
    const page = await open(withRecipient('ORDERED'), ['DE']);
    await pay(page);
    await expect(page.getByText('Enter your shipping address to continue.').waitFor()).resolves.toBeUndefined();
    expect([await page.locator('[name=name]:focus').count(), writes()]).toEqual([1, []]);
    expect(await layoutErrors(page, 'address-before-paying')).toEqual([]);
    await page.getByRole('button', { name: 'Pay now and add details later' }).click();
    await eventually(() => expect(writes()).toEqual(['payment']));
  });

  it('does not let the buyer pay first if the sale ships only to some countries', async () => {
    const made = withRecipient('ORDERED');
    made.sale.shipping = { fee: { amount: 0, currency: 'GBP' }, freeFrom: null, countries: ['DE'] };
    const page = await open(made, ['DE']);
    await pay(page);
    await page.getByText('Enter your shipping address to continue.').waitFor();
    expect([await page.getByRole('button', { name: 'Pay now' }).count(), writes()]).toEqual([0, []]);
  });

  it('asks for the address without the refusal of an earlier press', async () => {
    const page = await open(withRecipient('ORDERED', { reserve: () => ({ code: 'BUYER_BLOCKED' }) }), ['DE']);
    await page.getByRole('button', { name: /^Buy/ }).first().click();
    await page.locator('[role=alert].fault').waitFor();
    await pay(page);
    await page.getByText('Enter your shipping address to continue.').waitFor();
    expect(await page.locator('.reservation .due .fault').allTextContents()).toEqual([]);
  });

  it('gives way to the address with which the buyer has paid in another tab', async () => {
    const made = withRecipient('ORDERED');
    const page = await open(made, ['DE']);
    made.recipient = { name: 'Ann', lines: ['Ring 1'], postalCode: '01067', city: 'Dresden', country: 'DE' };
    Object.assign(made.reservations[0]!, { state: 'PAID', terminal: true, version: 9 });
    await page.getByText('01067 Dresden').waitFor();
    await eventually(async () => expect(await page.getByText('We still need your address').count()).toBe(0));
  });

  it('lets a buyer who has paid cancel the order instead', async () => {
    const made = withRecipient('PAID');
    const { id, items } = made.reservations[0]!;
    const lines = [{ itemId: items[0]!.itemId, kind: 'goods', ordered: 1, out: 0, dropped: 0, owed: 1 }];
    made.orders = [{ id, state: 'PAID', items, lines } as Schemas['Order']];
    const page = await open(made, ['DE']);
    await page.route('**/cancel', (route) => route.fulfill({ status: 202, json: { id, state: 'PAID' } }));
    await page.getByRole('button', { name: 'Cancel this order' }).click();
    expect(await layoutErrors(page, 'address-cancel-paid')).toEqual([]);
    await page.getByRole('button', { name: 'Cancel and refund' }).click();
    await expect(page.getByText('Your order is cancelled.').waitFor()).resolves.toBeUndefined();
  });

  it('is stored by a press on "Pay", before the payment', async () => {
    const page = await open(withRecipient('ORDERED'), ['DE']);
    await fill(page, { name: 'Ann', lines: 'Ring 1', postalCode: '01067', city: 'Dresden' });
    await pay(page);
    await eventually(() => expect(writes()).toEqual(['recipient', 'payment']));
  });

  it('does not keep the buyer from paying while addresses cannot be stored', async () => {
    const page = await open(withRecipient('ORDERED', { offline: (path) => path.endsWith('/recipient') }), ['DE']);
    await fill(page, { name: 'Ann', lines: 'Ring 1', postalCode: '01067', city: 'Dresden' });
    await pay(page);
    await eventually(() => expect(writes()).toContain('payment'));
  });

  it('shows a stored code that is no country, and asks for a country at a change', async () => {
    const page = await open(withRecipient('PAID', { recipient: { ...oddRecipient, country: 'EU' } }), ['DE']);
    await page.getByText('01067 Dresden EU').waitFor();
    await page.getByRole('button', { name: 'Change' }).click();
    await page.getByRole('button', { name: 'Save' }).click();
    await eventually(async () => expect(await invalid(page)).toBe('country'));
  });
});
