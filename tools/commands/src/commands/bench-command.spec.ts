import { describe, expect, it } from '@jest/globals';

import { comparisons } from '@floodgate/bench/comparisons/comparisons.js';
import { readArguments } from './bench-command.js';

describe('npm run bench', () => {
  it('makes all comparisons in five rounds by default', () => {
    expect(readArguments([])).toEqual({
      rounds: 5,
      seconds: 5,
      connections: 256,
      machines: 0,
      late: false,
      visitors: null,
      rate: null,
      proxyMemory: 1,
      panels: false,
      instead: null,
      comparisons,
      against: null,
      reportFile: null,
      profile: null,
    });
    expect(
      readArguments([
        '--rounds',
        '1',
        '--seconds=0.5',
        '--connections',
        '8',
        '--only',
        'refused',
        '--report',
        'r.json',
        '--profile',
        'gateway',
        '--machines',
        '500',
        '--late',
        '--visitors=3000',
        '--rate=100',
        '--proxy-memory=0.5',
        '--panels',
        '--instead=../old',
      ]),
    ).toEqual({
      rounds: 1,
      seconds: 0.5,
      connections: 8,
      machines: 500,
      late: true,
      visitors: 3_000,
      rate: 100,
      proxyMemory: 0.5,
      panels: true,
      instead: '../old',
      comparisons: comparisons.filter(({ name }) => name === 'refused'),
      against: null,
      reportFile: 'r.json',
      profile: 'gateway',
    });
  });

  it('measures another version only in comparisons of platforms', () => {
    const { against, comparisons: found } = readArguments(['--against', '../old', '--only', 'accepted']);
    expect([against, found.map(({ subjects }) => subjects)]).toEqual([
      '../old',
      [['floodgate', 'floodgate, other version']],
    ]);
    const all = readArguments(['--against', '../old']).comparisons.map(({ name }) => name);
    expect(all).toContain('storage');
    expect(all).not.toContain('queue');
  });

  it('measures single subjects, with the key figures that need no others', () => {
    const { comparisons: found } = readArguments(['--only', 'poll,crowd', '--subjects', 'stock,floor']);
    expect(found.map(({ subjects, keyFigures }) => [subjects, keyFigures.map(({ name }) => name)])).toEqual([
      [['stock', 'floor'], ['CPU, stock ÷ bare request']],
    ]);
  });

  it.each([
    [['--only', 'poll', '--subjects', 'tutorial']],
    [['--against', '../old', '--only', 'poll', '--subjects', 'floor']],
    [['--rounds', '0']],
    [['--rounds', '1.5']],
    [['--rounds', 'many']],
    [['--rounds=']],
    [['--seconds', '0']],
    [['--seconds', '601']],
    [['--connections', '5000']],
    [['--machines', '0']],
    [['--machines', '50001']],
    [['--only', 'nothing']],
    [['--only=']],
    [['--report=']],
    [['--against=']],
    [['--instead=']],
    [['--instead', '../old', '--only', 'queue']],
    [['--rate', '0']],
    [['--proxy-memory', '512']],
    [['--against', '../old', '--only', 'accepted,queue']],
    [['--profile', 'nobody']],
    [['--no-such']],
    [['more']],
  ])('refuses %j and prints the usage', (args) => {
    expect(() => readArguments(args)).toThrow('npm run bench -- ');
  });
});
