import type { Scenes } from '../scene.js';
import { orderOf, pageOf, paidMoney, sales } from './orders-scenes.js';

const eur = (amount: number) => ({ amount, currency: 'EUR' });
const plain = orderOf(2);
const money = paidMoney(5_480, [{ kind: 'shipping', amount: 490 }], 4_900);
const order = { ...plain, amount: eur(5_480), shipping: eur(490), money };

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
};
