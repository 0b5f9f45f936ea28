import { expect } from '@jest/globals';
import { noResponse, type Scene, type Scenes } from '../scene.js';
import { orderOf } from './orders-scenes.js';

const order = orderOf(2);
const line = { itemId: 'S1-1', kind: 'goods', ordered: 1, dropped: 0, out: 0, owed: 1 } as const;
const ofOrder = (shown: object, answers: Scene['answers'] = {}): Omit<Scene, 'shows'> => ({
  roles: ['merchant'],
  at: `#/orders/${order.id}`,
  answers: {
    'GET /v1/admin/sales': { items: [], nextCursor: null },
    [`GET /v1/admin/orders/${order.id}`]: { ...order, ...shown },
    [`GET /v1/orders/${order.id}/recipient`]: { recipient: order.recipient, asked: 'address', mayChange: true },
    ...answers,
  },
});
const unknown = { result: 'refused', message: 'is unknown', reason: 'parcel-order-unknown' };

export const scenes: Scenes = {
  'refund-shipped': {
    ...ofOrder({ lines: [{ ...line, out: 1, owed: 0 }] }),
    act: (page) => page.getByRole('button', { name: /^(Refund|退款)$/ }).click(),
    shows: '.refund-effects [data-standing=delivered]:only-child',
  },
  'network-cut': {
    ...ofOrder({ lines: [line] }, { 'POST /v1/admin/parcels': noResponse }),
    act: async (page) => {
      await page.locator('.order .row .primary').click();
      await page.locator('dialog [name=number]').fill('1Z999AA10123456784');
      await page.keyboard.press('Enter');
      await page.locator('dialog [role=alert]').waitFor();
      expect(await page.locator('dialog [name=number]').inputValue()).toBe('1Z999AA10123456784');
    },
    shows: 'dialog .primary',
    expectedErrors: /ERR_INTERNET_DISCONNECTED/,
  },
  'unknown-order': {
    ...ofOrder(
      {},
      {
        'POST /v1/admin/parcels': {
          received: 1,
          added: 0,
          duplicates: 0,
          invalid: 1,
          errors: [],
          rows: [{ line: 1, orderId: '999-999-999', trackingNumber: '1Z999AA10123456784', ...unknown }],
        },
      },
    ),
    at: '#/orders/file',
    act: (page) =>
      page.locator('input[type=file]').setInputFiles({
        name: 'courier.csv',
        mimeType: 'text/csv',
        buffer: Buffer.from('order;tracking number\n999-999-999;1Z999AA10123456784'),
      }),
    shows: '.results td:text-is("999-999-999")',
  },
};
