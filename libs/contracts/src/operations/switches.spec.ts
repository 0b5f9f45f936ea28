import { describe, expect, it } from '@jest/globals';
import { switchDefault, switchError, switchNames, switchValues, switches, type SwitchRow } from './switches.js';

describe('the table of switches', () => {
  it.each(switchNames)(
    '%s has a valid name, defaults within its bounds, and refuses values outside of them',
    (name) => {
      expect(name).toMatch(/^[a-z]+(?:-[a-z]+)*(?:\.[a-z]+(?:-[a-z]+)*)+$/);
      const row: SwitchRow = switches[name];
      for (const production of [true, false]) expect(switchError(name, switchDefault(name, production))).toBeNull();
      const wrong =
        row.type === 'boolean'
          ? [0, 1, 'true', null]
          : [row.min - 1, row.max + 1, row.min + 0.5, String(row.min), true, null, NaN];
      for (const value of wrong)
        expect(switchError(name, value)).toEqual(
          row.type === 'boolean' ? expect.any(String) : `must be an integer from ${row.min} to ${row.max}`,
        );
    },
  );

  it('limits requests per address and account only in production', () => {
    const rates = ['limits.ip.requests-per-minute', 'limits.account.requests-per-minute'] as const;
    expect(rates.map((name) => switchValues(false)[name])).toEqual([0, 0]);
    for (const name of rates) expect(switchValues(true)[name]).toBeGreaterThan(0);
  });
});

describe('the values of all switches', () => {
  it('are those that were set, or the default if a value is unknown or out of bounds', () => {
    const values = switchValues(false, {
      'streams.per-account-max': 3,
      'payments.enabled': 'no',
      'limits.ip.burst': 0,
      'of.tomorrow': 1,
    });
    expect(values).toEqual({ ...switchValues(false), 'streams.per-account-max': 3 });
  });
});
