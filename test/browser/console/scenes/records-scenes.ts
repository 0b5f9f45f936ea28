import { expect } from '@jest/globals';
import { inMinutes, type Scenes } from '../scene.js';

const roles = ['auditor'];
const page = (...items: object[]) => ({ items, nextCursor: null });
const sale = (id: string, title: string, hours: number) => ({
  id,
  title,
  state: 'ENDED',
  closesAt: inMinutes(-60 * hours),
});
const audit = (saleId: string, changes: object = {}) => ({
  verdict: 'clean',
  saleId,
  asOf: inMinutes(0),
  settling: 0,
  oversold: 0,
  lost: 0,
  duplicated: 0,
  unexplained: 0,
  redisEqualsPostgres: true,
  payments: { captured: 5_012, refunded: 12 },
  findings: [],
  items: [
    { itemId: `${saleId}-1`, quota: 400, available: 0, held: 0, sold: 400, burned: 0, redisAvailable: 0 },
    { itemId: `${saleId}-2`, quota: 4_600, available: 0, held: 0, sold: 4_598, burned: 2, redisAvailable: 0 },
  ],
  ...changes,
});
const broken = audit('Kettles', {
  verdict: 'broken',
  unexplained: 3,
  findings: ['Kettles-1: held is 4, the ledger adds up to 1'],
});
const responses = {
  'GET /v1/admin/sales': ({ query }: { query: URLSearchParams }) =>
    query.get('state') === 'ENDED'
      ? page(sale('Autumn2026', 'Autumn sale', 2), sale('Kettles', 'Kettles', 26), sale('Tea', 'Tea', 50))
      : page(),
  'GET /v1/admin/sales/Autumn2026/audit': audit('Autumn2026'),
  'GET /v1/admin/sales/Kettles': {
    ...sale('Kettles', 'Kettles', 26),
    items: ['Glass kettle', 'Steel kettle'].map((title, at) => ({ id: `Kettles-${at + 1}`, skuId: `K${at}`, title })),
  },
  'GET /v1/admin/sales/Kettles/audit': broken,
  'GET /v1/admin/sales/Tea/audit': audit('Tea', { verdict: 'unknown', settling: 4 }),
};

export const scenes: Scenes = {
  // Auditors begin their work here.
  verdicts: { roles, at: '', answers: responses, shows: '.chip.warn' },
  verdict: {
    roles,
    at: '#/records/verdicts/Kettles',
    answers: responses,
    shows: 'main:has(td:has-text("Glass kettle")):has(.findings:has-text("Glass kettle")) .sale-proof code',
  },
  log: {
    roles,
    at: '#/records/log?accountId=ann',
    answers: {
      'GET /v1/admin/sales': page(),
      'GET /v1/admin/audit-log': page(
        {
          id: '4',
          at: inMinutes(-2),
          accountId: 'ann',
          action: 'move-parcels',
          subject: 'Autumn2026.x8cdefghijklmnopqr7Q2K',
          subjectTitle: 'Autumn sale',
          after: { step: 'shipped', orders: 1 },
          intact: true,
        },
        {
          id: '3',
          at: inMinutes(-5),
          accountId: 'ann',
          action: 'pause',
          subject: 'Autumn2026',
          subjectTitle: 'Autumn sale',
          reason: null,
          before: { state: 'OPEN' },
          after: { state: 'PAUSED' },
          hash: 'ab',
          intact: true,
        },
        {
          id: '2',
          at: inMinutes(-9),
          accountId: 'ann',
          action: 'replay-dead-letters',
          subject: 'order.place-order',
          reason: null,
          before: null,
          hash: 'ab',
          intact: false,
          after: { error: 'error: relation "lane_item" is locked', letters: 1_000 },
        },
      ),
    },
    shows: '.list:not(:has-text("Autumn2026"), :has-text("move-parcels"), :has-text("letters:")) .changed-fields',
  },
  settlement: {
    roles,
    at: '#/records/settlements?provider=stripe&day=2026-11-27',
    answers: {
      'GET /v1/admin/sales': page(),
      'GET /v1/admin/settlements/stripe': {
        id: 's1',
        provider: 'stripe',
        day: '2026-11-27',
        state: 'different',
        problem: null,
        startedAt: inMinutes(-1),
        finishedAt: inMinutes(0),
        payments: { there: 5_013, here: 5_012 },
        counts: { 'not-here': 1 },
        differences: [
          {
            kind: 'not-here',
            paymentId: 'pay-9',
            orderId: 'Autumn2026.x8cdefghijklmnopqr7Q2K',
            here: 'no payment',
            there: 'captured, 49.90 EUR',
          },
        ],
        nextCursor: null,
      },
    },
    act: async (page) => {
      await page.locator('#provider-choices').waitFor({ state: 'attached' });
      expect(await page.locator('#provider-choices :is([value=alipay], [value=wechat-pay])').count()).toBe(2);
    },
    shows: '.list tbody tr',
  },
};
