import { randomUUID } from 'node:crypto';
import { expectStatus } from '../api.js';
import { some, type AdminOperation } from './draft-operations.js';

let id = '';

/** The operations that change keys for machines. */
export const apiKeyOperations: Record<string, AdminOperation> = {
  createApiKey: {
    role: 'merchant',
    act: async ({ api }) => {
      const body = { name: `till ${randomUUID()}`, rights: ['ship'] };
      ({ id } = expectStatus(201, await api.admin('merchant', 'POST', '/keys', body)));
      return id;
    },
    entry: { action: 'create-key', before: null, after: some({ rights: ['ship'], expiresAt: null }) },
  },
  revokeApiKey: {
    role: 'merchant',
    act: async ({ api }) => {
      expectStatus(200, await api.admin('merchant', 'DELETE', `/keys/${id}`));
      return id;
    },
    entry: { action: 'revoke-key', before: null, after: null },
  },
};
