import type { Page } from 'playwright-core';
import { inMinutes, type Scenes } from '../scene.js';

const pathOf = (digit: number): string => `/pictures/${String(digit).repeat(64)}.jpg`;
const items = [1, 2, 3].map((digit) => ({
  url: pathOf(digit),
  type: 'image/jpeg',
  bytes: 200_000,
  uploadedAt: inMinutes(-900 * digit),
}));
const total = { usedBytes: 1_500_000, bytesMax: 5_000 * 2 ** 20, count: 3, countMax: 10_000 };
const responses = {
  'GET /v1/admin/sales': { items: [], nextCursor: null },
  'GET /v1/admin/pictures': { items, nextCursor: null, ...total },
  [`DELETE /v1/admin${pathOf(2)}`]: {},
};
const confirm = (page: Page): Promise<void> => page.locator('dialog .danger').click();

export const scenes: Scenes = {
  library: {
    roles: ['merchant'],
    at: '#/shop',
    answers: responses,
    act: async (page) => {
      await page.locator('[href="#/shop/pictures"]').click();
      await page.locator('.picture-library .danger').nth(1).click();
      await confirm(page);
    },
    shows: '.notices >> text=/deleted|已删除/',
  },
  'by-link': {
    roles: ['operator'],
    at: '#/settings/pictures',
    answers: responses,
    act: async (page) => {
      await page.locator('.picture-removal input').fill(`https://shop.example${pathOf(2)}/800.webp`);
      await page.locator('.picture-removal .danger').click();
      await confirm(page);
    },
    shows: '.notices >> text=/deleted|已删除/',
  },
};
