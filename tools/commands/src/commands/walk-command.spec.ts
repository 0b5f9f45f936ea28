import { describe, expect, it } from '@jest/globals';

import { readArguments } from './walk-command.js';

describe('the arguments of npm run walk', () => {
  it.each([
    [[], { firstSeed: 1, seeds: 50, kills: false, shrinkMinutes: 5 }],
    [['--seeds', '200', '--kills'], { firstSeed: 1, seeds: 200, kills: true }],
    [['--seed', '17', '--shrink', '0'], { firstSeed: 17, seeds: 1, shrinkMinutes: 0 }],
    [['--queue', '--kills'], { isOfQueue: true, kills: true }],
    [['--page'], { seeds: 50, isOfPage: true, distDir: null }],
    [['--seed', '1000', '--seeds', '3'], { firstSeed: 1_000, seeds: 3 }],
  ])('%j', (args, read) => {
    expect(readArguments(args)).toMatchObject(read);
  });

  it.each([
    [['--seeds', '0'], '--seeds must be a whole number from 1 to 10000, not 0'],
    [['--seed', '1.5'], '--seed must be a whole number'],
    [['--shrink', ''], '--shrink must be a whole number from 0 to 600, not nothing'],
    [['--page', '--kills'], '--page works without --kills and --shrink'],
    [['--queue', '--page'], '--queue works without --page and --shrink'],
    [['--build', 'dist'], '--build needs --page'],
    [['--page', '--build', 'docs'], '--build must be the folder dist of a built clone, not docs'],
    [['--kill'], 'npm run walk -- [--seeds COUNT]'],
  ])('%j is refused with the cause', (args, message) => {
    expect(() => readArguments(args)).toThrow(message);
  });
});
