import { expectStatus } from '../api.js';
import { some, type AdminOperation } from './draft-operations.js';

const domain = 'reseller.example';
const reason = 'one person with many addresses';
let exclusionId: string;

const step = (
  role: AdminOperation['role'],
  verb: string | null,
  body: object,
  entry: AdminOperation['entry'],
): AdminOperation => ({
  role,
  act: async ({ api, drawnRaffleId = '' }) => {
    const path = `/sales/${drawnRaffleId}/exclusions${verb ? `/${exclusionId}/${verb}` : ''}`;
    exclusionId = expectStatus(200, await api.admin(role, 'POST', path, body)).id;
    return drawnRaffleId;
  },
  entry,
});

/** These follow the raffle's draw, so they need an approver. */
export const exclusionOperations: Record<string, AdminOperation> = {
  createExclusion: step(
    'merchant',
    null,
    { domain, reason },
    { action: 'propose-exclusion', reason, after: some({ domain }) },
  ),
  approveExclusion: step('approver', 'approve', { change: 'exclude' }, { action: 'approve-exclusion', reason }),
  undoExclusion: step('merchant', 'undo', { reason: 'a club' }, { action: 'propose-exclusion-undo', reason: 'a club' }),
  rejectExclusion: step('approver', 'reject', { change: 'undo' }, { action: 'reject-exclusion-undo' }),
  copyExclusions: {
    role: 'merchant',
    act: async ({ api, drawnRaffleId: fromSaleId }) => {
      const { id } = expectStatus(201, await api.admin('merchant', 'POST', '/sales', api.saleInput([{}])));
      expectStatus(200, await api.admin('merchant', 'POST', `/sales/${id}/exclusions/copy`, { fromSaleId }));
      return id;
    },
    entry: { action: 'copy-exclusions', after: some({ domains: 1, accounts: 0 }) },
  },
  lookUpEntrant: {
    role: 'merchant',
    act: async ({ api, drawnRaffleId = '' }) => {
      const body = { accountId: `nobody@${domain}` };
      expectStatus(200, await api.admin('merchant', 'POST', `/sales/${drawnRaffleId}/entrants/look-up`, body));
      return drawnRaffleId;
    },
    entry: { action: 'look-up-entrant', after: { isFound: false } },
  },
};
