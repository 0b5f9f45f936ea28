import { expect } from '@jest/globals';
import { inMinutes, noResponse, refused, type Scenes } from '../scene.js';

const everybody = ['merchant', 'approver', 'operator', 'support', 'auditor'];
const sale = (id: string, title: string, state: string, opensIn: number, more: object = {}): object => ({
  id,
  title,
  state,
  merchantId: 'ann',
  opensAt: inMinutes(opensIn),
  closesAt: inMinutes(opensIn + 60),
  rejectionReason: null,
  ...more,
});
const open = sale('S1', 'Autumn sale', 'OPEN', -2);
const nothing = { items: [], nextCursor: null };
const sales = {
  items: [
    open,
    sale('S2', 'Winter lights', 'ARMED', 3_000),
    sale('S3', 'Kitchen week', 'REJECTED', 9_000, { rejectionReason: 'The kettle costs more than in the shop.' }),
    sale('S4', 'Concert tickets', 'SUBMITTED', 6_000),
  ],
  nextCursor: null,
};
/** A day with much to do. */
const responses = {
  'GET /v1/admin/sales': ({ query }: { query: URLSearchParams }) =>
    query.get('state') === 'OPEN' ? { items: [open], nextCursor: null } : sales,
  'GET /v1/sales/S1/stock': { items: [{ remaining: 3_412 }] },
  'GET /v1/admin/sales/S2/preflight': {
    ok: false,
    rows: [
      {
        check: 'codes',
        ok: false,
        detail: '120 codes are missing for the voucher "Spa day".',
        reason: 'codes-missing',
        params: { missing: 120, count: 1, items: [{ skuId: 'SPA-DAY', row: 4, has: 0, needs: 120 }] },
      },
    ],
  },
  'GET /v1/admin/orders': ({ query }: { query: URLSearchParams }) =>
    query.get('delivery') === 'open'
      ? { items: Array.from({ length: 12 }, () => ({ paidAt: inMinutes(-1_500), sale: open })), nextCursor: null }
      : query.has('search')
        ? { items: [{ id: 'S1.Kq7w2M', sale: { title: 'Autumn sale' }, paidAt: inMinutes(-30) }], nextCursor: null }
        : nothing,
  'GET /v1/admin/dead-letters': { items: [{ id: '1' }], nextCursor: null },
  'GET /v1/admin/sagas': nothing,
};
const calm = { 'GET /v1/admin/sales': nothing, 'GET /v1/admin/orders': nothing };

export const scenes: Scenes = {
  login: { roles: null, at: '', shows: 'input[name=name]' },
  'login-by-token': {
    roles: null,
    at: '',
    answers: { 'GET /v1/login': { kind: 'none', mail: true } },
    act: async (page) => {
      await page.locator('#login-token').fill('no token');
      await page.keyboard.press('Enter');
    },
    shows: '#login-hint.fault',
  },
  start: { roles: everybody, at: '#/start', answers: responses, shows: '.tasks li:nth-child(5)' },
  'nothing-to-do': {
    roles: ['merchant'],
    at: '#/start',
    answers: calm,
    act: (page) => page.locator('.first-steps header button').click(),
    shows: '.empty',
  },
  'part-unknown': {
    roles: ['merchant'],
    at: '#/start',
    answers: { ...responses, 'GET /v1/admin/orders': refused(503, 'UNAVAILABLE') },
    shows: '.notice.fault',
    expectedErrors: /status of 503/,
  },
  search: {
    roles: everybody,
    at: '#/start',
    answers: responses,
    act: async (page) => {
      await page.keyboard.press('/');
      await page.keyboard.type('autumn');
    },
    shows: '.dialog.search li',
  },
  keys: { roles: ['merchant'], at: '#/start', answers: calm, act: (page) => page.keyboard.press('?'), shows: '.keys' },
  menu: {
    roles: ['merchant'],
    at: '#/start',
    answers: calm,
    act: (page) => page.locator('.account').click(),
    shows: '#account small:text-matches("^Floodgate [0-9]")',
  },
  'no-role': { roles: ['buyer'], at: '', shows: 'main .primary' },
  'no-page': { roles: ['merchant'], at: '#/nothing', answers: calm, shows: 'main .empty' },
  'no-connection': {
    roles: ['merchant'],
    at: '',
    answers: { 'GET /v1/me': noResponse },
    shows: '.notice.fault button',
    expectedErrors: /ERR_INTERNET_DISCONNECTED/,
  },
  'connection-returns': {
    roles: ['merchant'],
    at: '#/nothing',
    answers: calm,
    act: async (page) => {
      await page.route('**/v1/me', (route) => route.abort('internetdisconnected'));
      await page.reload();
      await page.locator('.door .notice.fault').waitFor();
      await page.unroute('**/v1/me');
    },
    shows: 'main .empty',
    expectedErrors: /ERR_INTERNET_DISCONNECTED/,
  },
  printed: {
    roles: everybody,
    at: '#/start',
    answers: responses,
    act: async (page) => {
      await page.emulateMedia({ media: 'print' });
      await page.locator('.side').waitFor({ state: 'hidden' });
      expect((await page.locator('main').boundingBox())?.width).toBe(page.viewportSize()?.width);
    },
    shows: '.tasks li',
  },
};
