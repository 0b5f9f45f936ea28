import { expect } from '@jest/globals';
import { expectStatus } from '../api.js';
import type { AdminOperation } from './draft-operations.js';

export const doctorOperations: Record<string, AdminOperation> = {
  startTestPayment: {
    role: 'operator',
    act: async ({ api }) => {
      expectStatus(201, await api.admin('operator', 'POST', '/doctor/payments', { provider: 'sandbox' }));
      return 'sandbox';
    },
    entry: {
      action: 'start-test-payment',
      before: null,
      after: { paymentId: expect.any(String), amount: { amount: 1, currency: 'EUR' } },
    },
  },
  saveDoctorReport: {
    role: 'operator',
    act: async ({ api }) => {
      const findings = [{ check: 'services', result: 'ok', text: 'All services answer.' }];
      expectStatus(200, await api.admin('operator', 'PUT', '/doctor/report', { findings }));
      return 'installation';
    },
    entry: { action: 'run-doctor', before: null, after: { result: 'ok' } },
  },
};
