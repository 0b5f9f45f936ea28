import { expect } from '@jest/globals';
import { refused, type Scenes } from '../scene.js';
import { scenes as sales } from './sales-scenes.js';

const nothing = { items: [], nextCursor: null };
const empty = {
  'GET /v1/admin/sales': nothing,
  'GET /v1/admin/orders': nothing,
  'GET /v1/admin/shop': refused(404, 'NOT_FOUND'),
};

export const scenes: Scenes = {
  preview: {
    ...sales['draft']!,
    at: '#/sales/autumn/preview',
    // The frame has its own storage, and buys nothing.
    act: async (page) => {
      const frame = page.frameLocator('iframe');
      await frame.getByText('Glass kettle').first().waitFor();
      await frame.locator('button.main').first().click();
      await frame.locator('input[name=name]').first().fill('Ann');
      await page.keyboard.press('Enter');
      await page.locator('.notices p').first().waitFor();
      expect(await page.evaluate(() => localStorage.getItem('floodgate language'))).toBeNull();
    },
    shows: 'iframe',
  },
  steps: { roles: ['merchant'], at: '#/start', answers: empty, shows: '.first-steps .primary', expectedErrors: /404/ },
  variants: {
    ...sales['new-kind']!,
    at: '#/sales/new/products',
    act: async (page) => {
      await page.locator('[name="product title"]').fill('Runner');
      await page.locator('[name="product price"]').fill('89');
      await page.locator('.add-option').click();
      await page.locator('[name="option values"]').fill('41, 42');
      await page.keyboard.press('Enter');
      await page.locator('.variant-list [aria-expanded]').first().click();
      await page.locator('.next .primary').click();
    },
    shows: '[name="variant quota"][aria-invalid] >> nth=1',
  },
  shop: {
    roles: ['merchant'],
    at: '#/shop',
    answers: { ...empty, 'GET /v1/admin/shop': { name: 'Ember', logoUrl: '/console/favicon.svg', countries: ['DE'] } },
    act: async (page) => {
      await page.locator('[name=termsVersion]').fill('2');
      await page.keyboard.press('Enter');
    },
    shows: '[name=termsUrl][aria-invalid]:focus',
  },
};
