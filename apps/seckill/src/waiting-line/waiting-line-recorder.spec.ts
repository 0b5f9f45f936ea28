import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { WaitingLineRecorder } from './waiting-line-recorder.js';

beforeEach(() => void jest.useFakeTimers({ doNotFake: ['setImmediate'] }));
afterEach(() => void jest.useRealTimers());

it.each([
  ['every second', 'no line calls buyers', false, 1_000],
  ['every ten seconds', 'a line calls buyers', true, 10_000],
])('the places of a line are sent %s while %s', async (_, __, calls, restMs) => {
  const sent: unknown[] = [];
  const store = {
    look: () => Promise.resolve({ fields: new Map(), nowMs: 0, version: 1 }),
    async *pages() {
      yield* [[['ann', 0]], [['ben', 0]]];
    },
  };
  const publisher = { publish: (_name: string, { places }: { places: unknown }) => Promise.resolve(sent.push(places)) };
  const recorder = new WaitingLineRecorder(store as never, publisher as never);
  recorder.begin('Sale000001');
  await recorder.next(calls);
  jest.advanceTimersByTime(restMs - 1);
  await recorder.next(calls);
  expect(sent).toEqual([[['ann', 0]]]);
  jest.advanceTimersByTime(1);
  await recorder.next(calls);
  expect(sent).toEqual([[['ann', 0]], [['ben', 0]]]);
});

it('after the sale, the numbers leave Redis only when all of them are sent', async () => {
  const steps: string[] = [];
  const seen = { fields: new Map([['closesAtMs', '1']]), nowMs: 60_000, version: 1 };
  const store = {
    look: () => Promise.resolve(seen),
    advance: (_: string, __: number, fields: object) =>
      Promise.resolve(steps.push(...Object.keys(fields)) && 'advanced'),
    async *pages() {
      yield* [[['ann', 1]], [['ben', 2]]];
    },
    forgetNumbers: () => Promise.resolve(steps.push('forgotten')),
  };
  const publisher = { publish: () => Promise.resolve(steps.push('sent')) };
  const recorder = new WaitingLineRecorder(store as never, publisher as never);
  await recorder.beginIfDue('Sale000001', seen);
  for (let second = 0; second < 4; second++) {
    await recorder.next(false);
    jest.advanceTimersByTime(1_000);
  }
  expect(steps).toEqual(['recordingAtMs', 'sent', 'sent', 'recordedAtMs', 'forgotten']);
});
