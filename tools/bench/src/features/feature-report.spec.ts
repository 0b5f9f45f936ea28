import { describe, expect, it } from '@jest/globals';

import { featureReport, featuresInTrouble, featureTable, type Outcome } from './feature-report.js';
import { constant, job, linear, type Bound, type Suite } from './feature.js';
import type { Version } from './site.js';

/** Each number is the platform's CPU time in one round, and a tenth of its wall time. */
const outcomesOf = (usual: number[], large: number[], version: Version = 'this', clientMs: number = 0): Outcome[] =>
  (['usual', 'large'] as const).map((sizeName) => ({
    feature: 'orders/api/export',
    version,
    sizeName,
    samples: { usual, large }[sizeName].map((platformMs) => ({ wallMs: 10 * platformMs, platformMs, clientMs })),
  }));

function reportOf(bound: Bound, outcomes: readonly Outcome[], against: string | null = null) {
  const features = [job('export', bound, () => () => Promise.resolve())];
  const suite: Suite = { name: 'orders', unit: 'orders', sizes: [1, 10], build: () => Promise.resolve({}), features };
  return featureReport(outcomes, { suites: [suite, { ...suite, name: 'later' }], rounds: 3, against });
}

describe('the report of the features', () => {
  it.each([
    ['a job that costs 12 times as much', linear, outcomesOf([10], [120]), true],
    ['a job that costs more', linear, outcomesOf([10], [121]), false],
    ['a read that costs more than twice as much', constant, outcomesOf([10], [21]), false],
    ['one slow round', constant, outcomesOf([10, 10, 10], [500, 20, 19]), true],
    ['a job that grows little, but is too slow', { ...linear, withinMs: 100 }, outcomesOf([10], [11]), false],
  ])('judges %s', (_, bound, outcomes, isKept) => {
    expect(featuresInTrouble(reportOf(bound, outcomes))).toEqual(isKept ? [] : ['orders/api/export']);
  });

  it("adds the client's CPU time, and compares with the other version", () => {
    const outcomes = [...outcomesOf([10], [50], 'this', 10), ...outcomesOf([10], [240], 'other')];
    const report = reportOf(linear, outcomes, '../before');
    expect(featureTable(report)).toContain(
      '| orders/api/export | 100 → 500 | 10.0 → 50.0 | 10.0 → 10.0 | ×3.0 | ×12 | kept | 100 → 2,400 | 10.0 → 240 | ×24.0 | 0.25 |',
    );
    expect(featuresInTrouble(report)).toEqual([]);
  });

  it('shows a feature that the other version lacks as absent, and no suite that has not run', () => {
    const report = reportOf(linear, outcomesOf([10], [20]), '../before');
    expect(report.suites).toMatchObject([{ features: [{ other: { verdict: 'absent' } }] }]);
    expect(featureTable(report)).toContain('| kept | absent |');
  });

  it('counts a failure at one size, even after a good round', () => {
    const [usual, large] = outcomesOf([10, 10], [10]);
    const report = reportOf(linear, [usual!, { ...large!, failure: 'gave up' }]);
    expect(featuresInTrouble(report)).toEqual(['orders/api/export']);
    expect(featureTable(report)).toContain('**failed: gave up**');
  });
});
