import { noAnswer, type Result } from '@floodgate/client';
import { expect, it } from '@jest/globals';
import { buyerStateOf, effectsOf, healthOf, type Health } from './health.js';

const at = '2026-11-27T10:00:00.000Z';
const buyers = { join: 'ok', order: 'ok', pay: 'ok', email: 'ok' } as const;
const healthy = { ok: true, value: { at, state: 'ok', buyers } } as Result<Health>;

it('a healthy verdict counts only while it is fresh', () => {
  const after = (ms: number) => healthOf(healthy, Date.parse(at) + ms).state;
  expect([after(8_000), after(30_000)]).toEqual(['ok', 'unknown']);
});

it('a failed request leaves every answer unknown', () => {
  expect(Object.values(healthOf(noAnswer(new Error('lost')), 0).buyers)).toEqual(Array(4).fill('unknown'));
});

it('outages come before delays, and an unknown step is not reported as a fault', () => {
  expect(effectsOf({ join: 'unknown', order: 'degraded', pay: 'ok', email: 'down' })).toEqual([
    { step: 'email', state: 'down' },
    { step: 'order', state: 'degraded' },
  ]);
});

it('a recovery does not hide a step that is unknown', () => {
  expect(buyerStateOf({ ...buyers, join: 'recovering', pay: 'unknown' })).toBe('unknown');
  expect(buyerStateOf(buyers)).toBe('ok');
});
