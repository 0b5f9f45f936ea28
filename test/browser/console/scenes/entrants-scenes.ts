import { expect } from '@jest/globals';
import type { Page } from 'playwright-core';
import { inMinutes, refused, type Scene, type Scenes } from '../scene.js';
import { ofSale } from './sales-scenes.js';

const path = '/v1/admin/sales/autumn';
const domain = 'reseller.example';
const accountIds = [1, 2, 3, 4, 5, 6].map((number) => `kicks${number}@${domain}`);
const groups = [
  { kind: 'domain', name: domain, entrants: 300, excluded: 0, isStriking: true },
  { kind: 'domain', name: 'university.example', entrants: 7, excluded: 1, isStriking: false },
  { kind: 'network', name: '5f1c09ab77e2', entrants: 120, excluded: 0, isStriking: true },
];
const counted = { saleId: 'autumn', entrants: 600, groups, countedAt: inMinutes(0), isCounting: false };
const exclusion = {
  id: 'x',
  saleId: 'autumn',
  merchantId: 'ann',
  domain,
  accountIds: [],
  entries: 300,
  refunds: 0,
  reason: 'Reseller',
  createdBy: 'mia',
  createdAt: inMinutes(-3),
  undoBy: null,
};
const sale = { id: 'autumn', merchantId: 'ann', title: 'Trail Runner', state: 'OPEN', opensAt: inMinutes(-20) };
const pageOf = (...items: object[]): object => ({ items, nextCursor: null });
let sent: unknown;

/** The Entrants tab, with an exclusion that follows the requests. */
function salePage(
  role: string,
  first?: { state: string; refunds?: number },
  answers: Scene['answers'] = {},
): Omit<Scene, 'shows'> {
  let current = first && { ...exclusion, ...first };
  const becomes =
    (state: string) =>
    ({ body }: { body: unknown }): object => {
      sent = body;
      return (current = { ...exclusion, state });
    };
  return {
    roles: [role],
    at: '#/sales/autumn/entrants',
    answers: {
      ...ofSale(sale),
      'GET /v1/admin/entrant-groups': { items: [counted] },
      'GET /v1/admin/exclusions': ({ query }) =>
        current && query.get('awaitsApproval') === String(current.state.endsWith('pending'))
          ? pageOf(current)
          : pageOf(),
      [`GET ${path}/entrant-group`]: { accountIds },
      [`POST ${path}/exclusions/preview`]: { domain, entries: 273, totalEntries: 550, orders: 27, needsApproval: true },
      [`POST ${path}/exclusions`]: becomes('pending'),
      [`POST ${path}/exclusions/x/approve`]: becomes('active'),
      [`POST ${path}/exclusions/x/undo`]: becomes('undo-pending'),
      ...answers,
    },
  };
}

async function send(page: Page, body: Record<string, unknown>): Promise<void> {
  if (typeof body['reason'] === 'string') await page.locator('dialog [name=reason]').fill(body['reason']);
  await page.locator('dialog [type=submit]').click();
  await page.locator('dialog[open]').waitFor({ state: 'detached' });
  expect(sent).toEqual(body);
}

let counts = 0;
const toDo: Scene['answers'] = {
  'GET /v1/admin/sales': pageOf(sale),
  'GET /v1/admin/orders': pageOf(),
  'GET /v1/sales/autumn/stock': { items: [] },
  'GET /v1/admin/entrant-groups': () => ({
    items: [counts++ === 0 ? { ...counted, groups: [], isCounting: true } : counted],
  }),
};

export const scenes: Scenes = {
  'to-do': {
    ...salePage('merchant', { state: 'pending' }, toDo),
    publishesAlone: true,
    at: '',
    shows: `.tasks >> text=${domain}`,
  },
  preview: {
    ...salePage('merchant'),
    act: (page) => page.locator('.by-domain button').first().click(),
    shows: 'dialog form:has-text("273") >> text=kicks5@',
  },
  network: {
    ...salePage('merchant'),
    act: async (page) => {
      await page.locator('.by-network button').click();
      await page.locator('dialog textarea:valid').waitFor();
      await page.locator('dialog [type=submit]').click();
      await send(page, { accountIds, reason: 'Reseller' });
    },
    shows: '.exclusion-pending:not(:has(.primary))',
  },
  'large-provider': {
    ...salePage('merchant', undefined, {
      [`POST ${path}/exclusions/preview`]: refused(400, 'INVALID_REQUEST', { reason: 'domain-shared', errors: [] }),
    }),
    act: async (page) => {
      await page.locator('button.exclude').click();
      await page.locator('dialog [name=domain]').fill('gmail.com');
      await page.locator('dialog [type=submit]').click();
      await page.locator('dialog .fault').waitFor();
      await page.locator('dialog .end button').click();
    },
    shows: 'dialog [name=domain]:valid',
    expectedErrors: /400/,
  },
  approval: {
    ...salePage('approver', { state: 'pending', refunds: 26 }),
    at: '#/sales/autumn',
    act: async (page) => {
      await page.locator('.sale-step:has(q) a').click();
      await page.locator('.exclusion-pending .primary').click();
      await page.locator('dialog .notice >> text=26').waitFor();
      await send(page, { change: 'exclude' });
    },
    shows: '.exclusion-active:not(:has(button))',
  },
  undo: {
    ...salePage('merchant', { state: 'active' }),
    act: async (page) => {
      await page.locator('.exclusion-active button').click();
      await send(page, { reason: 'Running club' });
    },
    shows: '.exclusion-undo-pending',
  },
};
