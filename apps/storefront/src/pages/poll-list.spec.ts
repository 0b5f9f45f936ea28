import { afterEach, expect, it, jest } from '@jest/globals';
import { untilAnswered } from './poll-list.js';

afterEach(() => {
  jest.useRealTimers();
  for (const name of ['document', 'addEventListener']) Reflect.deleteProperty(globalThis, name);
});

it('the pauses after failures grow, and are short again when the network returns', async () => {
  jest.useFakeTimers();
  const page = new EventTarget();
  Object.assign(globalThis, { document: page, addEventListener: page.addEventListener.bind(page) });
  const send = jest.fn(async (): Promise<any> => ({ ok: false, status: 0, code: 'NO_ANSWER' }));
  const stop = untilAnswered(send, () => {});
  await jest.advanceTimersByTimeAsync(60_000);
  expect(send.mock.calls.length).toBeLessThan(10);
  send.mockClear();
  page.dispatchEvent(new Event('online'));
  await jest.advanceTimersByTimeAsync(1_500);
  stop();
  expect(send).toHaveBeenCalledTimes(2);
});
