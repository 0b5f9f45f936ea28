import { expect } from '@jest/globals';
import { overviewOf } from '../sample-overview.js';
import { inMinutes, openTab, type Scene, type Scenes } from '../scene.js';
import { orderOf, pageOf } from './orders-scenes.js';
import { item, ofSale } from './sales-scenes.js';

const entries = [4, 8, 22, 13, 1];
const items = ['Ember', 'Glacier', 'Moss'].flatMap((colour) =>
  ['40', '41', '42', '43', '44'].map((value) =>
    item(1, {
      id: `autumn-${colour}${value}`,
      skuId: `court-${colour}-${value}`,
      title: `Court 88 ${colour} (${value})`,
      product: `Court 88 ${colour}`,
      options: [{ name: 'Size', value }],
      quota: 2,
    }),
  ),
);
const figures = items.map(({ id, title = '' }, at) => {
  const entered = entries[at % 5]!;
  const won = Math.min(2, entered);
  return {
    itemId: id,
    title,
    units: 2,
    entered,
    waiting: entered - won,
    paid: 1,
    awaitingPayment: won - 1,
    left: 2 - won,
  };
});
const group = { kind: 'domain', name: 'kickflip.example', entrants: 30, excluded: 0, isStriking: true };
const order = orderOf(1);

/** A drop of three products in five sizes, while its winners pay. */
const drop: Omit<Scene, 'shows'> = {
  roles: ['merchant'],
  at: '#/sales/autumn',
  answers: {
    ...ofSale({ state: 'OPEN', title: 'Court 88', opensAt: inMinutes(-20), winnersWindowSeconds: 43_200, items }),
    'GET /v1/admin/sales/autumn/overview': overviewOf('awaiting-payment', figures),
    'GET /v1/admin/entrant-groups': {
      items: [{ saleId: 'autumn', entrants: 144, groups: [group], countedAt: inMinutes(0), isCounting: false }],
    },
    'GET /v1/admin/orders': ({ query }) => ({ ...pageOf(query.get('saleId') === 'autumn' ? [order] : []), total: 15 }),
    [`GET /v1/admin/orders/${order.id}`]: order,
    'GET /v1/admin/payment-providers': {
      items: [
        { provider: 'stripe', mode: 'test' },
        { provider: 'alipay', mode: 'live' },
        { provider: 'wechat-pay', mode: 'unknown' },
      ],
    },
  },
};

export const scenes: Scenes = {
  overview: {
    ...drop,
    act: async (page) => {
      await page.locator('.sale-summary [data-mode=test]:has-text("Stripe") .chip.warn').waitFor();
      expect(await page.locator('.open-now').count()).toBe(0);
      expect(await page.locator('.sale-summary dd').first().innerText()).toMatch(/^12\b/);
      await page.locator('.size-product:nth-of-type(4) .is-short .is-waiting :text-is("20")').waitFor();
      expect(await page.locator('.size-product .is-short').count()).toBe(12);
    },
    shows: '.sale-step.warn:has-text("kickflip.example") + .sale-step:has-text("15")',
  },
  draft: {
    ...drop,
    answers: { ...drop.answers, ...ofSale({ state: 'DRAFT', items }) },
    shows: '.sale-summary [data-mode=live] + [data-mode=unknown]',
  },
  'from-a-file': {
    ...drop,
    answers: { ...drop.answers, ...ofSale({ state: 'APPROVED', items, reference: 'daily-2030-03-31-10' }) },
    shows: '.sale-reference:has-text("daily-2030-03-31-10")',
  },
  'all-figures': {
    ...drop,
    act: (page) => page.locator('.size-grid a[href$="stock=table"]').click(),
    shows: '.overview-table tfoot :text("144")',
  },
  entrants: {
    ...drop,
    act: (page) => page.locator('.sale-step.warn a').click(),
    shows: '[role=tabpanel]:has(dd:text-is("144")) .by-domain button',
  },
  orders: {
    ...drop,
    act: async (page) => {
      await page.locator('.sale-step a[href*="/orders"]').click();
      await page.locator('.opener').click();
      await page.locator('.order .close').click();
      expect(page.url()).toMatch(/#\/sales\/autumn\/orders\?state=PAID&delivery=open$/);
      await page.locator('nav.filters a').first().click();
    },
    shows: '.order-list:has(.opener) a[href="#/orders/exports?saleId=autumn"]',
  },
  'orders-that-ship': {
    ...drop,
    at: '#/sales/autumn/orders',
    act: (page) => page.locator('.filter-bar > button').first().click(),
    shows: '.workspace:has(dialog option[value=PAID]):not(:has(option[value=ORDERED], a[href*="state=ORDERED"]))',
  },
  'orders-at-pickup': {
    ...drop,
    at: '#/sales/autumn/orders',
    answers: {
      ...drop.answers,
      ...ofSale({ state: 'OPEN', payment: 'at-pickup', collectBy: inMinutes(9_000), items }),
    },
    act: (page) => page.locator('.filter-bar > button').first().click(),
    shows: '.workspace:has(dialog option[value=ORDERED]):has(nav.filters a[href*="state=ORDERED"])',
  },
  'order-filters': {
    ...drop,
    at: '#/sales/autumn/orders',
    act: async (page) => {
      await page.locator('.filter-bar > button').first().click();
      expect((await page.locator('dialog [type=checkbox]').boundingBox())!.width).toBeLessThan(40);
    },
    shows: 'dialog .filters-form',
  },
  products: {
    ...drop,
    act: async (page) => {
      await page.locator('[role=tab][aria-selected=true]').focus();
      for (const key of ['ArrowLeft', 'ArrowLeft', 'Enter']) await page.keyboard.press(key);
    },
    shows:
      '.workspace:has([aria-selected=true][href$=products]:focus) .sale-items tbody tr:last-child .number:text-is("1")',
  },
  settings: { ...drop, at: '#/sales/autumn/settings', shows: '.sale-terms dd >> text=/^10/' },
  'more-actions': {
    ...drop,
    publishesAlone: true,
    act: async (page) => {
      await page.locator('.more-actions > button').click();
      await page.keyboard.press('Escape');
      await page.locator('.more-actions > div').waitFor({ state: 'hidden' });
      await page.keyboard.press('Enter');
    },
    shows: '.more-actions .danger >> nth=1',
  },
  approver: {
    ...drop,
    roles: ['approver'],
    at: '#/sales/autumn/orders',
    shows: '.workspace:not(:has([role=tab][href$=orders])) .size-grid',
  },
  support: {
    ...drop,
    roles: ['support'],
    act: (page) => openTab(page, 'entrants'),
    shows: '.workspace:not(:has(.actions *)) .sale-entrants .when',
  },
};
