import { expect } from '@jest/globals';
import { inMinutes, refused, type Scenes } from '../scene.js';
import { sale, scenes as sales } from './sales-scenes.js';

const nothing = { items: [], nextCursor: null };
const draft = sales['draft']!;
const path = '/v1/admin/sales/autumn';
const checks = (ok: boolean) => ({
  ok,
  rows: [{ check: 'quotas', ok, detail: 'every quota is 0', reason: ok ? 'passed' : 'no-units' }],
});

/** A draft of a merchant who publishes alone. Only the version on the page can be published. */
function ownDraft(isReady: boolean) {
  let current: object = sale;
  return {
    ...draft,
    publishesAlone: true,
    answers: {
      ...draft.answers,
      [`GET ${path}`]: () => current,
      [`GET ${path}/preflight`]: checks(isReady),
      [`GET ${path}/reminders`]: { available: false, waiting: 0, sent: 0 },
      [`POST ${path}/publish`]: ({ query }: { query: URLSearchParams }) =>
        query.get('version') === '3' ? (current = { ...sale, state: 'APPROVED' }) : refused(409, 'INVALID_TRANSITION'),
    },
  };
}

let looks = 0;

export const scenes: Scenes = {
  'one-press': {
    ...ownDraft(true),
    act: (page) => page.locator('.publish-sale .primary').click(),
    shows: '.share-sale',
  },
  'a-check-fails': {
    ...ownDraft(false),
    act: (page) => page.locator('.publish-sale .primary').click(),
    shows: 'dialog .is-bad',
  },
  'follows-the-approval': {
    ...ownDraft(true),
    publishesAlone: false,
    answers: {
      ...ownDraft(true).answers,
      [`GET ${path}`]: () => ({ ...sale, submittedBy: 'ann', state: looks++ === 0 ? 'SUBMITTED' : 'APPROVED' }),
    },
    act: (page) => page.locator('.approvers >> text=cy@shop.example').waitFor(),
    shows: '.share-sale',
  },
  'slow-tasks': {
    roles: ['approver'],
    at: '#/sales',
    answers: { 'GET /v1/admin/sales': nothing, 'GET /v1/admin/sale-totals': { items: [] } },
    act: async (page) => {
      const { promise: held, resolve: responseList } = Promise.withResolvers<void>();
      await page.route('**/v1/admin/sales?*', (route) => held.then(() => route.fallback()));
      await page.evaluate("location.hash = '#/start'");
      await page.locator('h1 + .is-loading').waitFor();
      responseList();
      await page.locator('h1 ~ .empty').waitFor();
      expect(await page.locator('.is-loading').count()).toBe(0);
    },
    shows: '.empty',
  },
  permissions: {
    roles: ['operator'],
    at: '#/settings/publishing',
    answers: {
      'GET /v1/admin/sales': nothing,
      'GET /v1/admin/staff': nothing,
      'GET /v1/admin/self-publishers': {
        items: [{ merchantId: 'lantern-shop', actor: 'ann@shop.example', allowedAt: inMinutes(-90) }],
        nextCursor: null,
      },
      'PUT /v1/admin/self-publishers/ember': { merchantId: 'ember' },
    },
    act: async (page) => {
      await page.locator('.staff > .primary').click();
      await page.locator('[name=merchantId]').fill(' ember ');
      await page.keyboard.press('Enter');
    },
    shows: '.notices >> text=ember',
  },
  'first-login': {
    roles: ['operator'],
    token: 'fgs_owner',
    at: '',
    answers: Object.fromEntries(
      ['sales', 'staff', 'dead-letters', 'sagas'].map((list) => [`GET /v1/admin/${list}`, nothing]),
    ),
    act: (page) => page.locator('.open-shop .primary').click(),
    shows: '.open-shop [aria-invalid]',
  },
};
