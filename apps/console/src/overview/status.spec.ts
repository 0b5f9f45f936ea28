import { expect, it } from '@jest/globals';
import { withHealth } from './status.js';

const texts = {
  effects: { pay: { down: 'no payments', degraded: 'few payments' } },
  states: { unknown: 'unknown', recovering: 'recovering' },
} as Parameters<typeof withHealth>[2];

it.each([
  ['good', true, 'ok', ['good', 'own', undefined]],
  ['good', true, 'down', ['bad', 'no payments', undefined]],
  ['good', true, 'unknown', ['unknown', 'unknown', undefined]],
  ['good', true, 'recovering', ['recovering', 'recovering', undefined]],
  ['clock', true, 'degraded', ['warn', 'few payments', undefined]],
  ['clock', false, 'down', ['bad', 'own', 'no payments']],
  ['clock', false, 'unknown', ['clock', 'own', 'unknown']],
  ['bad', true, 'down', ['bad', 'no payments', undefined]],
  ['bad', true, 'degraded', ['bad', 'own', 'few payments']],
] as const)('a %s status (running: %s) while payments are %s', (sign, isRunning, pay, expected) => {
  const buyers = { join: 'ok', order: 'ok', pay, email: 'ok' } as const;
  const status = withHealth({ sign, headline: 'own', detail: '' }, buyers, texts, isRunning);
  expect([status.sign, status.headline, status.health]).toEqual(expected);
});
