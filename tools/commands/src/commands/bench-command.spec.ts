import { describe, expect, it } from '@jest/globals';

import { comparisons } from '@floodgate/bench/comparisons/comparisons.js';
import { readArguments, readFeatureArguments } from './bench-command.js';

describe('npm run bench -- --report FILE', () => {
  it('selects every comparison that any machine can run, and the file for the report', () => {
    const usual = comparisons.filter(({ name }) => name !== 'scale-out');
    expect(readArguments(['--report', 'r.json'])).toMatchObject({ comparisons: usual, reportFile: 'r.json' });
  });

  it('is refused without a file', () => {
    expect(() => readArguments(['--report='])).toThrow('--report needs a file');
  });
});

describe('npm run bench -- --only scale-out', () => {
  it('limits the processes only with --share', () => {
    expect(readArguments(['--only', 'scale-out'])).toMatchObject({ comparisons: [{ name: 'scale-out' }], share: null });
    expect(readArguments(['--only', 'scale-out', '--share', '0.25'])).toMatchObject({ share: 0.25 });
  });

  it.each(['0.05', '2', 'half'])('refuses the share %s', (share) => {
    expect(() => readArguments(['--only', 'scale-out', '--share', share])).toThrow('--share must be');
  });
});

describe('npm run bench -- --features', () => {
  const namesOf = (...args: string[]): string[] =>
    readFeatureArguments(['--features', ...args]).suites.flatMap(({ name, features }) =>
      features.map((feature) => `${name}/${feature.name}`),
    );

  it('has a name of its own for each feature', () => {
    expect(namesOf()).toEqual([...new Set(namesOf())]);
  });

  it('selects features by parts of their names, and leaves out the other suites', () => {
    const args = ['--features', '--only', 'sale-show,moveCodes', '--rounds', '2', '--against', '../before'];
    expect(readFeatureArguments(args)).toMatchObject({
      suites: [
        { name: 'items', features: [{ name: 'cli/sale-show' }] },
        { name: 'lists', features: [{ name: 'api/moveCodes' }] },
      ],
      rounds: 2,
      against: '../before',
    });
  });

  it.each([
    ['--only=cli/,nothing', 'contains "nothing"'],
    ['--only=', 'contains ""'],
    ['--rounds=0', '--rounds must be'],
    ['--seconds=1', "Unknown option '--seconds'"],
  ])('refuses %s', (option, message) => {
    expect(() => namesOf(option)).toThrow(message);
  });
});
