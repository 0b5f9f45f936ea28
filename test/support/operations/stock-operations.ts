import { randomUUID } from 'node:crypto';
import { expectStatus } from '../api.js';
import { some, type AdminOperation } from './draft-operations.js';

/** These need the stage's sale to be open. */
export const stockOperations: Record<string, AdminOperation> = {
  changeStock: {
    role: 'operator',
    act: async ({ api, saleId }) => {
      const response = await api.call('POST', `/v1/admin/sales/${saleId}/items/${saleId}-1/stock`, {
        token: api.as('o-test', 'operator'),
        key: randomUUID(),
        body: { delta: 2, reason: 'found two more' },
      });
      expectStatus(200, response);
      return saleId;
    },
    entry: {
      action: 'change-stock',
      reason: 'found two more',
      before: { stock: some({ quota: 5 }) },
      after: { stock: some({ quota: 7 }) },
    },
  },
  restockSale: {
    role: 'merchant',
    act: async ({ api, saleId }) => {
      const response = await api.call('POST', `/v1/admin/sales/${saleId}/restock`, {
        token: api.as('m-test', 'merchant'),
        key: randomUUID(),
        body: { items: [{ itemId: `${saleId}-1`, quantity: 1 }], reason: 'second delivery' },
      });
      expectStatus(200, response);
      return saleId;
    },
    entry: {
      action: 'change-stock',
      reason: 'second delivery',
      before: { stock: some({ quota: 7 }) },
      after: { stock: some({ quota: 8 }) },
    },
  },
  pullProducts: pulling('pull', 'recalled'),
  restoreProducts: pulling('restore', 'cleared'),
};

function pulling(verb: 'pull' | 'restore', reason: string): AdminOperation {
  const item = { stock: some({ quota: 8 }) };
  return {
    role: 'merchant',
    act: async ({ api, saleId }) => {
      const response = await api.call('POST', `/v1/admin/sales/${saleId}/${verb}`, {
        token: api.as('m-test', 'merchant'),
        body: { itemIds: [`${saleId}-1`], reason },
      });
      expectStatus(200, response);
      return saleId;
    },
    entry: { action: `${verb}-product`, reason, before: item, after: item },
  };
}
