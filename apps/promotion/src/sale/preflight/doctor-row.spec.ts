import { findingsOf, worstResult, type Finding } from '@floodgate/contracts';
import { expect, it } from '@jest/globals';
import { draftSale } from '../../support/sale-samples.js';
import { soundFacts } from '../../support/sound-facts.js';
import { preflight, visibleChecks } from './preflight.js';

const { ok, warning, failed } = findingsOf('spf');

function rowAfter(findings: Finding[] | null, role = 'operator') {
  const sale = draftSale();
  const doctor = findings && { result: worstResult(findings), checkedAt: '2026-11-25T10:00:00.000Z', findings };
  const view = preflight(sale, soundFacts(sale, { doctor }), Date.UTC(2026, 10, 26));
  return visibleChecks({ accountId: 'ann', roles: [role] }, view).rows.find(({ check }) => check === 'installation');
}

it('warns, and lets the sale open, if the doctor has never run or has found a failure', () => {
  expect(rowAfter(null)).toMatchObject({ ok: true, reason: 'doctor-never-ran' });
  expect(rowAfter([findingsOf('redis').ok(''), failed('', ''), failed('', '')])).toMatchObject({
    ok: true,
    reason: 'doctor-failed',
    params: { checks: 'spf' },
  });
});

it('says when the doctor has passed, and only to operators', () => {
  expect(rowAfter([ok(''), warning('', '')])).toMatchObject({
    reason: 'passed',
    detail: '`floodgate doctor` passed at 2026-11-25T10:00:00.000Z, with warnings.',
  });
  expect(rowAfter(null, 'merchant')).toBeUndefined();
});
