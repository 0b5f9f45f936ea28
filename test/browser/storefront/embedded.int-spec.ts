import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser } from 'playwright-core';
import { startBrowser } from '../../support/browser/browser.js';
import { gatewayUrl } from '../scene-tabs.js';
import { scene } from './scenes.js';
import { shopUrl, fake } from './fake.js';

/** Two lines, as in docs/build/storefront.md. */
const shopPage = (
  scheme: string,
): string => `<!doctype html><html lang="en" style="color-scheme: ${scheme}"><title>Shop</title>
<script type="module" src="${gatewayUrl}/floodgate-sale.js"></script>
<floodgate-sale sale="S1"></floodgate-sale>`;

const looks = {
  light: { button: 'rgb(184, 51, 11)', surface: 'rgb(255, 255, 255)', text: 'rgb(29, 26, 22)' },
  dark: { button: 'rgb(255, 148, 112)', surface: 'rgb(32, 29, 26)', text: 'rgb(244, 240, 234)' },
};

describe('<floodgate-sale> in a plain page of another host', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await startBrowser();
  });
  afterAll(() => browser?.close());

  it.each(Object.entries(looks))('has the documented colours (%s)', async (scheme, look) => {
    const page = await browser.newPage();
    await page.route('**/*', fake(scene({}, { account: null }), shopPage(scheme)).answer);
    await page.goto(shopUrl);
    const buy = page.getByRole('button', { name: 'Buy Stoneware mug' });
    const select = page.getByRole('button', { name: 'Select Stoneware mug' });
    const colour = (of: typeof buy, property: string): Promise<string> =>
      of.evaluate((element, name) => (globalThis as any).getComputedStyle(element).getPropertyValue(name), property);
    expect({
      button: await colour(buy, 'background-color'),
      surface: await colour(select, 'background-color'),
      text: await colour(select, 'color'),
    }).toEqual(look);
    await page.close();
  });
});
