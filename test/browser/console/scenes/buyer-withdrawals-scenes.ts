import type { Schemas } from '@floodgate/client';
import { inMinutes, type Scenes } from '../scene.js';
import { orderOf, pageOf, sales } from './orders-scenes.js';

const withdrawal: Schemas['BuyerWithdrawal'] = {
  number: 1,
  state: 'open',
  items: [{ itemId: 'S1-1', quantity: 1 }],
  reason: 'I ordered one too many',
  declaredAt: inMinutes(-3),
  answeredAt: null,
};
const withdrawn = orderOf(1, {
  terms: { url: 'https://shop.example/terms', version: '2026-11' },
  buyerWithdrawals: [withdrawal],
});
const money = (amount: number) => ({ ...withdrawn.amount, amount });
const settlement: Schemas['BuyerWithdrawalSettlement'] = {
  orderId: withdrawn.id,
  number: 1,
  items: withdrawal.items,
  amount: money(2_489),
  shipping: money(490),
  left: money(0),
};
const responses = {
  'GET /v1/admin/orders': pageOf([withdrawn, orderOf(2)]),
  'GET /v1/admin/sales': sales,
  'GET /v1/admin/shop': { name: 'Ann’s Kitchen' },
  [`GET /v1/admin/orders/${withdrawn.id}`]: withdrawn,
};
const roles = ['merchant'];

export const scenes: Scenes = {
  order: {
    roles,
    at: `#/orders/${withdrawn.id}`,
    answers: responses,
    shows: '.order .buyer-withdrawal button',
  },
  settle: {
    roles,
    at: `#/orders/${withdrawn.id}`,
    answers: { ...responses, [`POST /v1/admin/orders/${withdrawn.id}/buyer-withdrawals/settle`]: settlement },
    act: (page) => page.locator('.buyer-withdrawal button.primary').click(),
    shows: 'dialog .settlement',
  },
  slips: {
    roles,
    at: '#/orders/slips',
    answers: { ...responses, 'GET /v1/admin/shop': { name: 'Ann’s Kitchen' } },
    shows: '.slip .withdrawal-warning',
  },
  'held-back': {
    roles,
    at: '#/orders',
    answers: {
      ...responses,
      'POST /v1/admin/parcels': {
        rows: [
          {
            line: 1,
            orderId: withdrawn.id,
            trackingNumber: null,
            result: 'refused',
            message: 'has an open buyer withdrawal',
            reason: 'parcel-buyer-withdrew',
          },
        ],
      },
    },
    act: async (page) => {
      await page.locator('.list td.select input').first().click();
      await page.locator('.bulk .row button').nth(1).click();
    },
    shows: 'body:has(.list .chip.withdrew) .results td.refused',
  },
};
