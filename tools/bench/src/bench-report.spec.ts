import { describe, expect, it } from '@jest/globals';

import { benchPage } from './bench-page.js';
import { isClean, reportOf } from './bench-report.js';
import { benchTable } from './bench-table.js';
import { betweenVersions, isDuet } from './comparisons/between-versions.js';
import { times, type Arena, type Comparison } from './comparisons/comparison.js';
import { cpuPerOperation, type Measurement } from './measurement.js';

const measurement = (us: number, changes: Partial<Measurement> = {}): Measurement => ({
  operations: 10,
  seconds: 2,
  cpuUs: { gateway: us * 7, redis: us * 3 },
  latencyMs: { p50: 1, p90: 2, p99: 3, p999: 4 },
  memoryBytes: { gateway: 2 ** 20 },
  ...changes,
});
const comparison: Comparison = {
  name: 'c',
  title: 'A <comparison>',
  operation: 'thing',
  subjects: ['ours', 'theirs'],
  measure: () => Promise.reject(new Error('this test does not measure')),
  keyFigures: [
    { name: 'gain', of: times(cpuPerOperation, 'theirs', 'ours') },
    { name: 'cost', of: times(cpuPerOperation, 'ours', 'theirs') },
  ],
};
const round = (ours: number, theirs: number, audit: 'clean' | 'unknown' = 'clean') =>
  new Map([
    ['ours', measurement(ours, { audit })],
    ['theirs', measurement(theirs)],
  ]);
const options = { rounds: 3, seconds: 1, connections: 8, against: null };

describe('the report', () => {
  const report = reportOf([{ comparison, rounds: [round(10, 30), round(20, 60), round(10, 100)] }], options);

  it('contains medians, and ratios that are calculated within each round', () => {
    const [found] = report.comparisons;
    expect(
      found?.subjects.map(({ name, cpuUsPerOperation, cpuUsByProcess }) => [name, cpuUsPerOperation, cpuUsByProcess]),
    ).toEqual([
      ['ours', { median: 10, least: 10, most: 20 }, { gateway: 7, redis: 3 }],
      ['theirs', { median: 60, least: 30, most: 100 }, { gateway: 42, redis: 18 }],
    ]);
    expect(found?.keyFigures.map(({ name, value }) => [name, value.median])).toEqual([
      ['gain', 3],
      ['cost', 1 / 3],
    ]);
  });

  it('is clean only if the audits of all sales are clean', () => {
    expect(isClean(report)).toBe(true);
    expect(isClean(reportOf([{ comparison, rounds: [round(1, 2), round(1, 2, 'unknown')] }], options))).toBe(false);
  });

  it('says that a run is not a result if one of its rounds is invalid', () => {
    const invalid = round(1, 2).set('ours', measurement(1, { invalid: 'too busy' }));
    const marked = reportOf([{ comparison, rounds: [round(1, 2), invalid] }], options);
    for (const render of [benchTable, benchPage]) {
      expect(render(marked)).toContain('Invalid run of ours, not a result: too busy.');
      expect(render(report)).not.toContain('Invalid');
    }
  });
});

describe('a comparison between versions', () => {
  const platforms = betweenVersions({ ...comparison, subjects: ['floodgate', 'tutorial'] })!;

  it('omits other designs, and measures each remaining subject in both versions', () => {
    expect(platforms.subjects).toEqual(['floodgate', 'floodgate, other version']);
    expect(betweenVersions({ ...comparison, subjects: ['one', 'eight'] })?.subjects).toEqual([
      'one',
      'one, other version',
      'eight',
      'eight, other version',
    ]);
    expect(betweenVersions({ ...comparison, programs: true })).toBeNull();
  });

  it('makes the same measurement on the platforms of both versions', async () => {
    const other = { subject: () => ({}) } as unknown as Arena;
    const requested: unknown[] = [];
    const recording = betweenVersions({
      ...comparison,
      measure: (arena, subject) => {
        requested.push([arena === other, subject]);
        return Promise.resolve(measurement(1));
      },
    })!;
    const options = {
      seconds: 1,
      connections: 1,
      responsesMin: 1,
      machines: 0,
      late: false,
      visitors: null,
      rate: null,
      proxyMemory: 1,
      panels: false,
      share: null,
      orderInstances: 1,
      note: () => {},
      signal: new AbortController().signal,
    };
    for (const subject of recording.subjects) await recording.measure({ ...other, other }, subject, options);
    expect(requested).toEqual([
      [false, 'ours'],
      [true, 'ours'],
      [false, 'theirs'],
      [true, 'theirs'],
    ]);
  });

  it('is a duet only if the comparison can keep in step', () => {
    const able: Comparison = { ...comparison, duet: true };
    expect([betweenVersions(able)!, able, platforms].map(isDuet)).toEqual([true, false, false]);
  });

  it('reports a duet without a process that only one version has', () => {
    const duet = { ...platforms, duet: true } as const;
    const found = new Map([
      ['floodgate', measurement(0, { cpuUs: { gateway: 110, fulfilment: 10 }, latencyMs: undefined })],
      ['floodgate, other version', measurement(0, { cpuUs: { gateway: 100 } })],
    ]);
    const [ratios] = reportOf([{ comparison: duet, rounds: [found] }], options).comparisons[0]!.versions;
    expect(ratios).toMatchObject({ duet: true, cpu: { value: 1.2 } });
    expect(Object.keys(ratios!.cpuByProcess)).toEqual(['gateway']);
  });

  it('is reported as ratios that are calculated within each round', () => {
    const versus = (ours: number, others: number) =>
      new Map([
        ['floodgate', measurement(ours)],
        ['floodgate, other version', measurement(others, { seconds: 4, latencyMs: undefined })],
      ]);
    const rounds = [versus(10, 20), versus(30, 20), versus(20, 20)];
    const report = reportOf([{ comparison: platforms, rounds }], { ...options, against: '/srv/released' });
    expect(report.comparisons[0]?.versions).toEqual([
      {
        subject: 'floodgate',
        duet: false,
        cpu: { value: 1, margin: expect.closeTo(1.242, 3) },
        cpuByProcess: { gateway: expect.objectContaining({ value: 1 }), redis: expect.objectContaining({ value: 1 }) },
        cpuPerOperation: { median: 1, least: 0.5, most: 1.5 },
        perSecond: { median: 2, least: 2, most: 2 },
        p50: null,
        p99: null,
      },
    ]);
  });
});
