import { expect, it } from '@jest/globals';
import { actionText } from '../../../apps/console/src/records/actions-texts.js';
import { adminOperations } from '../../support/operations/admin-operations.js';

it('the audit log has words for the action of every admin operation', () => {
  const actions = Object.values(adminOperations).map(({ entry }) => entry.action);
  expect(actions).toContain('move-parcels');
  expect(actions.filter((action) => actionText(action, 'en') === action)).toEqual([]);
});
