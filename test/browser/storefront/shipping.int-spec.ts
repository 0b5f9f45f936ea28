import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { eventually } from '../../support/eventually.js';
import { layoutErrors, looks, SceneTabs, type Look } from '../scene-tabs.js';
import { fake } from './fake.js';
import { oddRecipient, reservation, scene, withRecipient, type Scene } from './scenes.js';

const gbp = (amount: number) => ({ amount, currency: 'GBP' });

describe('a sale with shipping', () => {
  let tabs: SceneTabs;
  beforeAll(async () => {
    tabs = await SceneTabs.start();
  });
  afterAll(() => tabs?.close());

  function open(made: Scene, countries: string[], look: Look = looks[0], stored = {}): Promise<Page> {
    made.sale.shipping = { fee: gbp(390), freeFrom: gbp(4_000), countries };
    const gateway = fake(made);
    return tabs.open({ ...gateway, stored: { ...gateway.stored, ...stored } }, '/#/sale/S1', look);
  }
  const textOf = (page: Page, selector: string, text: string) =>
    eventually(async () => expect(await page.locator(selector).first().textContent()).toContain(text));

  it('shows fee and countries before the reservation, and the total of the basket includes the fee', async () => {
    const page = await open(scene({ itemCount: 3 }), ['GB', 'IE']);
    await textOf(
      page,
      '.shipping-terms',
      '£3.90 per order · Free shipping on £40.00+ · Ships only to Ireland and United Kingdom',
    );
    await page.getByRole('button', { name: 'Select Stoneware mug' }).click();
    await textOf(page, '.sum', '£16.40  incl. £3.90 shipping');
    expect(await layoutErrors(page, 'shipping-basket')).toEqual([]);
    await page.getByRole('button', { name: 'Select Iron lantern' }).click();
    await textOf(page, '.sum', '£46.50  Free shipping');
  });

  it('offers only its countries, and stops the payment of a buyer whose last address is elsewhere', async () => {
    const reservations = [reservation('ORDERED', { amount: gbp(2_389), shipping: gbp(390) })];
    const made = withRecipient('ORDERED', { reservations });
    const last = { 'floodgate recipient': JSON.stringify({ account: 'Ann', recipient: oddRecipient }) };
    const page = await open(made, ['AT'], looks[0], last);
    await textOf(page, '.held .fee', 'Shipping£3.90');
    await textOf(page, '.recipient .served', 'Ships only to Austria');
    const country = page.locator('[name=country]');
    expect(await country.locator('option').allTextContents()).toEqual(['Choose…', 'Austria']);
    expect([await page.locator('[name=city]').inputValue(), await country.inputValue()]).toEqual(['Dresden', '']);
    await page.getByRole('button', { name: 'Pay £23.89' }).first().click();
    await textOf(page, '.before-paying', 'to continue');
    expect([made.recipient, await layoutErrors(page, 'shipping-address')]).toEqual([undefined, []]);
  });

  it('folds many countries away', async () => {
    const page = await open(scene({ itemCount: 1 }), ['AT', 'BE', 'DE', 'FR', 'IT', 'NL'], looks[1]);
    await page.getByText('配送至 6 个国家和地区').click();
    await textOf(page, '.served p', '奥地利');
    expect(await layoutErrors(page, 'shipping-countries')).toEqual([]);
  });
});
