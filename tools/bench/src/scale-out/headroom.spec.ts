import { expect, it } from '@jest/globals';

import { lackOfHeadroom } from './headroom.js';

it.each([
  ['the shares do not fit beside the load generator', { machine: 1, generator: 0.5 }, 1.6, 'add up to 2.10 of 2 cores'],
  ['other processes fill the machine', { machine: 1.9, generator: 0.2 }, 1.5, '1.90 of 2 cores were busy'],
  ['the load generator is saturated', { machine: 1.5, generator: 0.95 }, 0, 'load generator used 0.95'],
])('a measurement is invalid if %s', (_, usage, shared, reason) => {
  expect(lackOfHeadroom({ cores: 2, ...usage }, shared)).toContain(reason);
});

it('a measurement is valid while everything fits on the machine', () => {
  expect(lackOfHeadroom({ cores: 2, machine: 1.4, generator: 0.3 }, 1.55)).toBeUndefined();
});
