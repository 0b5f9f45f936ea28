import { expect } from '@jest/globals';
import { sampleResponse, sampleRoot, sampleTimes } from '../../../../libs/client/src/testing/stamped-raffle-sample.js';
import { stampedRaffle } from '../../../../libs/client/src/testing/stamped-raffle-sample.js';
import { trustRoot } from '../../own-root.js';
import { overviewOf } from '../sample-overview.js';
import { events, inMinutes, openTab, type Scenes } from '../scene.js';
import { selling } from './live-scenes.js';
import { sale as race } from './sales-scenes.js';

const hour = 60;
const sizes = ['41', '42', '43'];
const sale = {
  ...race,
  id: 'drop',
  title: 'Trail runner drop',
  state: 'OPEN',
  mode: 'lottery',
  limits: {},
  opensAt: inMinutes(-72 * hour),
  entriesCloseAt: inMinutes(-10),
  closesAt: inMinutes(48 * hour),
  paymentWindowSeconds: 12 * 3_600,
  items: sizes.map((value) => ({
    id: value,
    skuId: `RUN-${value}`,
    title: 'Trail runner',
    kind: 'goods',
    quota: 200,
    price: { amount: 18_900, currency: 'EUR' },
    options: [{ name: 'Size', value }],
  })),
};
const closed = {
  saleId: 'drop',
  state: 'CLOSED',
  entriesCloseAt: sale.entriesCloseAt,
  entries: 58_230,
  pages: 6,
  seedHash: '9f2c'.repeat(16),
  closedAt: inMinutes(-10),
  digest: '41be'.repeat(16),
  round: { chain: '52db'.repeat(16), round: 24_118_302, at: inMinutes(-9) },
  drawnAt: null,
  seed: null,
  beacon: null,
  items: sizes.map((itemId, at) => ({
    itemId,
    units: 200,
    entries: [12_110, 31_020, 15_100][at],
    unpaid: 0,
    paid: 0,
    lastNumber: null,
  })),
};
const drawn = {
  ...closed,
  state: 'DRAWN',
  drawnAt: inMinutes(0),
  seed: '07ad'.repeat(16),
  items: closed.items.map((item, at) => ({ ...item, unpaid: 38, paid: 162, lastNumber: [1_012, 371, 804][at] })),
};
const entered = closed.items.map(({ itemId, entries = 0 }) => ({
  itemId,
  title: `Trail runner (${itemId})`,
  entered: entries,
  waiting: entries,
}));
const responses = {
  'GET /v1/admin/sales/drop/overview': overviewOf('serving', entered),
  'GET /v1/admin/sales': { items: [], nextCursor: null },
  'GET /v1/admin/sales/drop': sale,
  'GET /v1/admin/sales/drop/reminders': { available: true, waiting: 0, sent: 0, dropped: 0, failed: 0, stopped: 0 },
};
let reason: string | undefined;

const stamped = await stampedRaffle({ entries: 7, itemId: '41' });
const publicParts = ['', '/proof', '/list/1', '/items/41/winners/1', '/items/other/winners/1'];
const other = { ...sale.items[1], id: 'other' };

export const scenes: Scenes = {
  form: {
    roles: ['merchant'],
    at: '#/sales/new/details',
    answers: responses,
    act: async (page) => {
      const nextYear = new Date().getFullYear() + 1;
      await page.locator('[name=opensAt]').fill(`${nextYear}-06-03T10:00`);
      await page.locator('[data-step=kind]').click();
      await page.locator('[name=mode][value=lottery]').check();
      await page.locator('[data-step=details]').click();
      expect(await page.locator('[name=closesAt]').inputValue()).toBe(`${nextYear}-06-08T10:00`);
      await page.locator('[data-step=checkout]').click();
      await page.locator('[name=paymentHours]').waitFor();
      // Only the shop's own checkout is left: a raffle has no choices about late or declined payments.
      expect(await page.locator('.sale-fields details .check').count()).toBe(1);
    },
    shows: '.audience .notice',
  },
  'drawn-without-the-beacon': {
    roles: ['operator', 'merchant'],
    at: '#/sales/drop',
    answers: {
      ...responses,
      'GET /v1/admin/sales/drop/raffle': () => (reason ? drawn : closed),
      'GET /v1/sales/drop/raffle/proof': stamped.proof,
      'POST /v1/admin/sales/drop/raffle/draw': ({ body }) => {
        reason = body.reason;
        return drawn;
      },
    },
    act: async (page) => {
      await page.locator('.sale-raffle .notice .danger').click();
      await page.locator('dialog [name=reason]').fill('The beacon is down');
      await page.locator('dialog .danger').click();
      await page.locator('.overview-table td:text-is("371")').waitFor();
      await openTab(page, 'settings');
      await page.locator('.sale-terms').waitFor();
      expect(await page.locator('.sale-sessions').count()).toBe(0);
      await openTab(page, 'entrants');
      await page.locator('.raffle-proof summary').click();
    },
    shows: '.sale-raffle .card .notice',
  },
  checked: {
    roles: ['merchant'],
    at: '#/sales/S1/entrants',
    answers: {
      ...responses,
      'GET /v1/admin/sales/S1': {
        ...sale,
        id: 'S1',
        entriesCloseAt: sampleTimes.closing,
        items: [sale.items[0], other],
      },
      'GET /v1/admin/sales/S1/reminders': responses['GET /v1/admin/sales/drop/reminders'],
      'GET /v1/admin/sales/S1/raffle': stamped.raffle,
      ...Object.fromEntries(
        publicParts.map((part) => [`GET /v1/sales/S1/raffle${part}`, () => sampleResponse(stamped, part)!]),
      ),
    },
    act: async (page) => {
      await trustRoot(page, 'console', sampleRoot);
      stamped.winners = stamped.ranked.slice(1, 4).map(({ line }) => line);
      await page.locator('.draw-check button').click();
      await page.locator('[data-verdict=wrong]').waitFor();
      stamped.proof.steering.blocked = 1;
      stamped.proof.outByItem = [{ itemId: '41', entries: 1 }];
      await page.locator('.draw-check button').click();
    },
    shows: '.draw-check:has([data-verdict=proven]) dd:text-is("1")',
  },
  'live-while-the-draw-waits': {
    roles: ['merchant'],
    at: '#/sales/drop',
    answers: {
      ...responses,
      'GET /v1/admin/sales/drop/overview': overviewOf('draw-late', entered),
      'GET /v1/admin/sales/drop/raffle': closed,
      'GET /v1/admin/live': events({
        ...selling,
        saleId: 'drop',
        title: sale.title,
        condition: { is: 'selling', why: 'quiet' },
        line: null,
        mode: 'lottery',
        opensAt: sale.opensAt,
        entriesCloseAt: sale.entriesCloseAt,
        closesAt: sale.closesAt,
        units: { left: 600, unpaid: 0, quota: 600, items: 3, soldOutItems: 0 },
        items: sizes.map((id) => ({ id, title: `Trail runner ${id}`, left: 200, quota: 200, unpaid: 0 })),
        orders: { reserved: 0, ordered: 0, open: 0, paid: 0, released: 0, amount: { amount: 0, currency: 'EUR' } },
      }),
    },
    shows: '.live:has(.live-sentence.bad) .live-figures b:text-is("58,230")',
  },
};
