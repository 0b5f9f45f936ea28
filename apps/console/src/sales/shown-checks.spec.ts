import { expect, it } from '@jest/globals';
import type { Me } from '../frame/page.js';
import { shownChecks } from './shown-checks.js';

it('only people who can add a channel see the check of alerts', () => {
  const rows = [{ check: 'codes' }, { check: 'alerts' }];
  const shownWith = (operations: Me['operations']) => shownChecks({ operations } as Me, rows);
  expect([shownWith({}), shownWith({ saveChannel: 'all' })]).toEqual([[rows[0]], rows]);
});
