import type { Page } from 'playwright-core';
import { refused, type Scenes } from '../scene.js';

const member = (email: string, roles: string[], changes: object = {}) => ({
  email,
  roles,
  merchantId: null,
  isFixedOperator: false,
  logins: 0,
  ...changes,
});
const items = [
  member('ann@shop.example', ['approver', 'operator'], { isFixedOperator: true, logins: 2 }),
  member('bo@lantern.example', ['merchant'], { merchantId: 'lantern-shop', logins: 1 }),
];
const list = { roles: ['operator'], at: '#/settings/staff' };
const responses = {
  'GET /v1/login': { kind: 'none', staffMail: true },
  'GET /v1/admin/sales': { items: [], nextCursor: null },
  'GET /v1/admin/staff': { items, nextCursor: null },
};

async function add(page: Page, email: string): Promise<void> {
  await page.locator('.staff > .primary').click();
  await page.locator('[name=email]').fill(email);
  await page.locator('[value=merchant]').check();
  await page.locator('[name=merchantId]').fill('lantern-shop');
  await page.locator('dialog .primary').click();
}

export const scenes: Scenes = {
  added: {
    ...list,
    answers: {
      ...responses,
      'PUT /v1/admin/staff/cy%40lantern.example': ({ body }) =>
        body.roles.join() === 'merchant' && body.merchantId === 'lantern-shop'
          ? member('cy@lantern.example', body.roles)
          : refused(400, 'INVALID_REQUEST'),
    },
    act: (page) => add(page, 'cy@lantern.example'),
    shows: '.notices >> text=cy@lantern.example',
  },
  'no-address': {
    ...list,
    answers: {
      ...responses,
      'PUT /v1/admin/staff/cy%40lantern': refused(400, 'INVALID_REQUEST', {
        errors: [{ path: '/path/email', message: 'no', reason: 'operator-in-settings' }],
      }),
    },
    act: (page) => add(page, 'cy@lantern'),
    shows: '[name=email][aria-invalid]',
    expectedErrors: /400/,
  },
};
