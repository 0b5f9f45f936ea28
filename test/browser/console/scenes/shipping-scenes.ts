import { expect } from '@jest/globals';
import type { Scenes } from '../scene.js';
import { orderOf, pageOf, paidMoney, sales } from './orders-scenes.js';

const eur = (amount: number) => ({ amount, currency: 'EUR' });
const plain = orderOf(2);
const money = paidMoney(5_480, [{ kind: 'shipping', amount: 490 }], 4_900);
const order = { ...plain, amount: eur(5_480), shipping: eur(490), money };
const refunded = orderOf(3, { state: 'RELEASED' });

export const scenes: Scenes = {
  editor: {
    roles: ['merchant'],
    at: '#/sales/new/checkout',
    answers: { 'GET /v1/admin/sales': pageOf([]) },
    act: async (page) => {
      await page.locator('.shipping-fields input').check();
      await page.locator('[name="shipping fee"]').fill('4,90');
      await page.locator('[name="shipping taxRate"]').fill('190');
      await page.locator('.shipping-fields [type=search]').fill('austr');
      await page.locator('.countries input').last().check();
      await page.locator('.country-tax-rates > .link').click();
      await page.locator('[name="shipping insteadOf 0"]').fill('19');
      await page.locator('.next .primary').click();
    },
    shows: '[name="shipping taxRate"][aria-invalid]',
  },
  discount: {
    roles: ['merchant'],
    at: `#/orders/${order.id}`,
    answers: {
      'GET /v1/admin/sales': sales,
      'GET /v1/admin/orders': pageOf([order]),
      [`GET /v1/admin/orders/${order.id}`]: order,
    },
    shows: '.order tfoot tr:nth-child(3)',
  },
  refund: {
    roles: ['merchant'],
    at: `#/orders/${order.id}`,
    answers: {
      'GET /v1/admin/sales': sales,
      'GET /v1/admin/orders': pageOf([order]),
      [`GET /v1/admin/orders/${order.id}`]: order,
    },
    act: async (page) => {
      await page.locator('.order .story li').first().waitFor();
      await page.keyboard.press('r');
      await page.locator('dialog input[value=items]').click();
      await page.locator('dialog input[name^=units][type=number]').fill('1');
      await page.locator('dialog input[name=shipping]').check();
    },
    shows: 'dialog:has(input[value=shipping]) .danger:has-text("49.00")',
  },
  'enter-picks-a-country': {
    roles: ['merchant'],
    at: '#/sales/new/checkout',
    answers: { 'GET /v1/admin/sales': pageOf([]) },
    act: async (page) => {
      await page.locator('.shipping-fields input').check();
      const search = page.locator('.shipping-fields [type=search]');
      // "Oman" is also part of "Romania", and "in" of dozens of names.
      for (const typed of ['Germ', 'oman', 'in', 'Germany', 'Atlantis']) {
        await search.fill(typed);
        await search.press('Enter');
      }
      const chosen = await page.locator('.countries label:has(:checked)').allTextContents();
      expect(chosen.toSorted().join()).toMatch(/^(?:Germany,India,Oman|印度,德国,阿曼)$/);
    },
    shows: '.countries :checked',
  },
  'refunded-orders': {
    roles: ['merchant'],
    at: '#/orders',
    answers: {
      'GET /v1/admin/sales': sales,
      'GET /v1/admin/orders': ({ query }) => pageOf(query.get('refund') === 'any' ? [refunded] : [order, refunded]),
    },
    act: async (page) => {
      await page.locator('.list tbody tr').nth(1).waitFor();
      await page.locator('nav.filters a', { hasText: /^(?:Refund(?:s|ed)|已?退款)$/ }).click();
      await page.locator('.list tbody tr').nth(1).waitFor({ state: 'detached' });
      expect(await page.locator('.list .chip.refunded').count()).toBe(1);
    },
    shows: '.list',
  },
};
