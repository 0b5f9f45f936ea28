import { describe, expect, it } from '@jest/globals';

import { readArguments } from './payments-command.js';

describe('payments reconcile', () => {
  it.each([
    [['reconcile'], { provider: 'sandbox', day: null, json: false }],
    [
      ['reconcile', '--provider', 'stripe', '--day', '2026-11-27', '--json'],
      { provider: 'stripe', day: '2026-11-27', json: true },
    ],
    [['reconcile', '--provider=stripe', '--day=2024-02-29'], { provider: 'stripe', day: '2024-02-29', json: false }],
  ])('accepts %j', (args, expected) => {
    expect(readArguments(args)).toEqual(expected);
  });

  it.each([
    [[]],
    [['compare']],
    [['reconcile', '--day']],
    [['reconcile', '--day', '2026-02-30']],
    [['reconcile', '--day', 'today']],
    [['reconcile', '--provider=']],
    [['reconcile', 'sandbox']],
  ])('refuses %j', (args) => {
    expect(() => readArguments(args)).toThrow(/npm run payments -- reconcile/);
  });
});
