import { describe, expect, it } from '@jest/globals';

import { readArguments } from './reconcile-command.js';

describe('the arguments of npm run reconcile', () => {
  it.each([
    [['S1'], { saleId: 'S1', reason: null, json: false }],
    [['--list', 'S1'], { saleId: 'S1', reason: null, json: false }],
    [['S1', '--list', '--json'], { saleId: 'S1', reason: null, json: true }],
    [['S1', '--fix'], { saleId: 'S1', reason: 'npm run reconcile --fix', json: false }],
    [['S1', '--fix', '--reason', 'after the=restart'], { saleId: 'S1', reason: 'after the=restart', json: false }],
    [['S1', '--reason=a=b', '--fix'], { saleId: 'S1', reason: 'a=b', json: false }],
  ])('accepts %j', (args, expected) => {
    expect(readArguments(args)).toEqual(expected);
  });

  it.each([
    [[]],
    [['--fix']],
    [['S1', '--reason', 'x']],
    [['S1', '--fix', '--reason']],
    [['S1', '--list', '--fix', '--reason', 'x']],
    [['S1', '--fixed']],
    [['S1', '--list', '--list']],
    [['S1', 'S2']],
    [['S1', '--fix=no']],
  ])('refuses %j', (args) => {
    expect(() => readArguments(args)).toThrow('npm run reconcile --');
  });
});
