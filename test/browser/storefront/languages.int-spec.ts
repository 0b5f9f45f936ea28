import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { eventually } from '../../support/eventually.js';
import { gatewayUrl, german, layoutErrors, looks, SceneTabs, type Look } from '../scene-tabs.js';
import { fake, shopUrl } from './fake.js';
import { scene, withRecipient, type Scene } from './scenes.js';

const shopPage = `<!doctype html><html lang="en"><title>Shop</title>
<script type="module" src="${gatewayUrl}/floodgate-sale.js"></script>
<floodgate-sale sale="S1" lang="de"></floodgate-sale>`;

describe("the languages of buyers' pages", () => {
  let tabs: SceneTabs;
  beforeAll(async () => {
    tabs = await SceneTabs.start();
  });
  afterAll(() => tabs?.close());

  /** Opens a sale, and notes the languages that it chooses for mails. */
  async function open(look: Look, { query = '', made = scene() }: Options = {}) {
    const { stored, answer } = fake(made, shopPage);
    const reported: string[] = [];
    const noting: typeof answer = (route) => {
      const request = route.request();
      if (request.url().endsWith('/v1/me/messages')) {
        const { language, translation = language } = request.postDataJSON();
        reported.push(translation);
      }
      return answer(route);
    };
    return { page: await tabs.open({ stored, answer: noting }, `/${query}#/sale/S1`, look), told: reported };
  }
  const shows = (page: Page, name: string): Promise<void> =>
    eventually(async () => expect(await page.getByRole('button', { name }).count()).toBe(1));

  it('follow the browser', async () => {
    for (const [look, button] of [
      [looks[0], 'Buy Stoneware mug'],
      [looks[2], '立即抢购 Stoneware mug'],
      [german, 'Stoneware mug, forest kaufen'],
    ] as const) {
      const { page, told } = await open(look);
      await shows(page, button);
      await eventually(() => expect(told).toEqual(look === german ? ['de'] : []));
    }
  });

  it('follow ?lang= and then the switch, also after a reload, and so do mails', async () => {
    const { page, told } = await open(looks[0], { query: '?lang=de' });
    await shows(page, 'Stoneware mug, forest kaufen');
    const select = page.getByLabel('Sprache');
    expect(await select.locator('option').allTextContents()).toEqual(expect.arrayContaining(['简体中文', 'Deutsch']));
    await select.selectOption('English');
    await shows(page, 'Buy Stoneware mug');
    await eventually(() => expect(told).toEqual(['de', 'en']));
    await page.reload();
    await shows(page, 'Buy Stoneware mug');
  });

  it("follow the element's attribute in a shop's page", async () => {
    const { page } = await open(looks[0]);
    await page.goto(shopUrl);
    await shows(page, 'Stoneware mug, forest kaufen');
    expect(await page.locator('floodgate-sale div[lang]').getAttribute('lang')).toBe('de');
  });

  it('change also in the parts that have loaded later, have German prices and countries, and fit a phone', async () => {
    const { page } = await open(looks[0], { made: withRecipient('ORDERED') });
    await page.getByLabel('Country or region').waitFor();
    await page.getByLabel('Language').selectOption('Deutsch');
    await page.getByLabel('Land oder Region').selectOption('Österreich');
    await shows(page, 'Zahlungspflichtig bestellen');
    expect(await page.locator('.reservation').textContent()).toContain('19,99\u00A0£');
    expect(await layoutErrors(page, 'german')).toEqual([]);
  });
});

interface Options {
  query?: string;
  made?: Scene;
}
