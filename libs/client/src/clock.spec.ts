import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { createClock } from './clock.js';
import { pause } from './http/retry.js';

const start = Date.parse('2030-01-01T00:00:00.000Z');
/** The device's clock is ten minutes wrong. */
const wrongMs = 600_000;

describe("the platform's clock", () => {
  let platformMs: () => number;
  let tripsMs: number[];
  let requested: number;
  const respond = async (): Promise<number> => {
    const halfMs = tripsMs[requested++]! / 2;
    await pause(halfMs);
    const timeMs = platformMs();
    await pause(halfMs);
    return timeMs;
  };

  beforeEach(() => {
    jest.useFakeTimers({ now: start + wrongMs });
    const bootMs = performance.now();
    platformMs = () => start + performance.now() - bootMs;
    tripsMs = Array(9).fill(100);
    requested = 0;
  });
  afterEach(() => void jest.useRealTimers());

  it('is exact on a device whose clock is wrong, with half of the round trip added', async () => {
    const clock = createClock(respond);
    const synced = clock.sync();
    await jest.advanceTimersByTimeAsync(100);
    await synced;
    expect(clock.now()).toBe(platformMs());
    expect(requested).toBe(1);
  });

  it('asks a second time if the first round trip was slow, and uses the faster one', async () => {
    tripsMs = [1_600, 100];
    const clock = createClock(respond);
    const synced = clock.sync();
    await jest.advanceTimersByTimeAsync(1_700);
    await synced;
    expect([requested, clock.now()]).toEqual([2, platformMs()]);
  });

  it.each([true, false])('asks after other requests only if they bring no time (they bring it: %s)', async (brings) => {
    const clock = createClock(respond);
    void clock.sync(pause(3_000).then(() => brings && clock.offer(platformMs() - 125, 3_000)));
    clock.now();
    await jest.advanceTimersByTimeAsync(4_000);
    expect([requested, clock.now()]).toEqual([brings ? 0 : 1, platformMs()]);
  });

  it('asks again after the device slept or its clock was changed', async () => {
    const clock = createClock(respond);
    void clock.sync();
    await jest.advanceTimersByTimeAsync(10_000);
    const sleptMs = 3_600_000;
    jest.setSystemTime(Date.now() + sleptMs);
    const before = platformMs;
    platformMs = () => before() + sleptMs;
    clock.now();
    await jest.advanceTimersByTimeAsync(100);
    expect([requested, clock.now()]).toEqual([2, platformMs()]);
  });

  it('counts a sleep at once, before the network is back', async () => {
    let isOnline = true;
    const clock = createClock(() => (isOnline ? respond() : Promise.resolve(null)));
    void clock.sync();
    await jest.advanceTimersByTimeAsync(10_000);
    const opened = jest.fn();
    clock.at(platformMs() + 29_000, opened);
    isOnline = false;
    jest.setSystemTime(Date.now() + 30_000);
    const before = platformMs;
    platformMs = () => before() + 30_000;
    expect([clock.now(), clock.isEstimate]).toEqual([platformMs(), true]);
    await jest.advanceTimersByTimeAsync(500);
    isOnline = true;
    await jest.advanceTimersByTimeAsync(1_500);
    expect([clock.isEstimate, opened.mock.calls.length]).toEqual([false, 1]);
  });

  it("neither calls back nor ends a countdown because the device's clock was set forward", async () => {
    const clock = createClock(respond);
    const opened = jest.fn();
    const left: number[] = [];
    clock.at(start + 60_000, opened);
    clock.countdown(start + 60_000, (leftMs) => left.push(leftMs));
    await jest.advanceTimersByTimeAsync(10_000);
    jest.setSystemTime(Date.now() + 3_600_000);
    await jest.advanceTimersByTimeAsync(5_000);
    expect([opened.mock.calls.length, Math.round(left.at(-1)! / 1_000)]).toEqual([0, 45]);
  });

  it("uses the device's clock while the platform does not answer, and asks again", async () => {
    let responses = false;
    const clock = createClock(() => (responses ? respond() : Promise.resolve(null)));
    expect(clock.now()).toBe(Date.now());
    await jest.advanceTimersByTimeAsync(6_000);
    responses = true;
    clock.now();
    await jest.advanceTimersByTimeAsync(100);
    expect(clock.now()).toBe(platformMs());
  });

  it('calls back at the opening, and not before', async () => {
    const clock = createClock(respond);
    const openedMs: number[] = [];
    clock.at(start + 5_000, () => openedMs.push(platformMs()));
    clock.at(start + 6_000, () => openedMs.push(NaN))();
    await jest.advanceTimersByTimeAsync(10_000);
    expect(openedMs).toHaveLength(1);
    expect(openedMs[0]! - start).toBeGreaterThanOrEqual(5_000);
    expect(openedMs[0]! - start).toBeLessThan(5_010);
  });

  it("counts down to 0, once a second, and never by the device's wrong clock", async () => {
    const clock = createClock(respond);
    const left: number[] = [];
    clock.countdown(start + 3_500, (leftMs) => left.push(leftMs));
    await jest.advanceTimersByTimeAsync(10_000);
    expect(left.map((ms) => Math.ceil(ms / 1_000))).toEqual([4, 3, 2, 1, 0]);
  });
});
