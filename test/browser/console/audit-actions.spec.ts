import { expect, it } from '@jest/globals';
import { actionText } from '../../../apps/console/src/records/actions-texts.js';
import { loggedFieldText } from '../../../apps/console/src/records/logged-fields-texts.js';
import { adminOperations } from '../../support/operations/admin-operations.js';

it('the audit log has words for the action of every admin operation', () => {
  const actions = Object.values(adminOperations).map(({ entry }) => entry.action);
  expect(actions).toContain('move-parcels');
  expect(actions.filter((action) => actionText(action, 'en') === action)).toEqual([]);
});

it('the audit log labels changed fields, and spells out those of other releases', () => {
  const labels = ['state', 'paymentWindowSeconds', 'firstPart'].map((name) => loggedFieldText(name, 'en'));
  expect(labels).toEqual(['Status', 'Time to pay', 'First part']);
  expect(loggedFieldText('approvedBy', 'zh-CN')).toBe('审核人');
});
