import { randomUUID } from 'node:crypto';
import { expectStatus } from '../api.js';
import type { AdminOperation } from './draft-operations.js';

const email = `${randomUUID()}@shop.example`;
const rights = { roles: ['support'], merchantId: null };

/** The operations that change the staff list. */
export const staffOperations: Record<string, AdminOperation> = {
  saveStaffMember: {
    role: 'operator',
    act: async ({ api }) => {
      expectStatus(200, await api.admin('operator', 'PUT', `/staff/${email}`, rights));
      return email;
    },
    entry: { action: 'save-staff-member', before: null, after: rights },
  },
  endStaffLogins: {
    role: 'operator',
    act: async ({ api }) => {
      expectStatus(204, await api.admin('operator', 'DELETE', `/staff/${email}/logins`));
      return email;
    },
    entry: { action: 'end-staff-logins', before: null, after: null },
  },
  removeStaffMember: {
    role: 'operator',
    act: async ({ api }) => {
      expectStatus(204, await api.admin('operator', 'DELETE', `/staff/${email}`));
      return email;
    },
    entry: { action: 'remove-staff-member', before: rights, after: null },
  },
};
