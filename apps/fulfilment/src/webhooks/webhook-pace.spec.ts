import { describe, expect, it } from '@jest/globals';
import { atOnceMin, PacedRound, sharedMax, WebhookPace } from './webhook-pace.js';

/** A server's response time at this concurrency, or null if it refuses the event. */
type Server = (atOnce: number, index: number) => number | null;

function serve(round: PacedRound, server: Server, nowMs = 0, events = round.eventsMax): number {
  let sent = 0;
  for (; sent < events && round.start(nowMs, false); sent++) {
    const responseMs = server(round.atOnce, sent);
    if (responseMs === null) round.refused();
    else round.accepted(responseMs);
  }
  return sent;
}

/** Returns the concurrency of each round. */
function rounds(pace: WebhookPace, count: number, server: Server, { key = 'shop', nowMs = 0, events = Infinity } = {}) {
  return Array.from({ length: count }, () => {
    const round = pace.begin(key, nowMs);
    serve(round, server, nowMs, Math.min(events, round.eventsMax));
    pace.end(key, round, nowMs);
    return round.atOnce;
  });
}

const fast: Server = () => 100;

describe('the number of events that a server gets at once', () => {
  it.each<[string, Server, number[]]>([
    ['stays fast', fast, [5, 12, 30, 75, 100, 100]],
    ['refuses one event in fifty', (_, index) => (index % 50 === 49 ? null : 100), [5, 12, 30, 75, 100, 100]],
    ['queues them for five workers', (atOnce) => 20 * atOnce, [5, 12, 12, 12, 12, 12]],
    ['refuses more than five', (atOnce) => (atOnce > 5 ? null : 100), [5, 12, 5, 5, 5, 5]],
    ['refuses more than forty', (atOnce) => (atOnce > 40 ? null : 100), [5, 12, 30, 75, 5, 12, 25, 25]],
    ['is always slow', () => 1_000, [5, 5, 5]],
    ['is down', () => null, [5, 5, 5]],
  ])('suits one that %s', (_name, server, expected) => {
    expect(rounds(new WebhookPace(), expected.length, server)).toEqual(expected);
  });

  it('grows only with a backlog', () => {
    expect(rounds(new WebhookPace(), 3, fast, { events: 10 })).toEqual([5, 5, 5]);
  });

  it('falls when the server slows down, and starts over after a quiet minute', () => {
    const pace = new WebhookPace();
    rounds(pace, 5, fast);
    expect(rounds(pace, 3, () => 500)).toEqual([100, 50, 25]);
    expect(rounds(pace, 1, fast, { nowMs: 60_000 })).toEqual([5]);
  });

  it('starts over after an outage, but not after a round without events', () => {
    const pace = new WebhookPace();
    rounds(pace, 5, fast);
    expect(rounds(pace, 2, fast, { events: 0 })).toEqual([100, 100]);
    expect(rounds(pace, 2, () => null, { events: 1 })).toEqual([100, 5]);
  });

  it('grows again a minute after an overload', () => {
    const pace = new WebhookPace();
    rounds(pace, 2, (atOnce) => (atOnce > 5 ? null : 100));
    expect(rounds(pace, 2, fast, { nowMs: 59_000 })).toEqual([5, 5]);
    expect(rounds(pace, 3, fast, { nowMs: 61_000 })).toEqual([5, 12, 30]);
  });

  it('is bounded for all servers together, who get equal shares', () => {
    const pace = new WebhookPace();
    const keys = Array.from({ length: 20 }, (_, index) => `shop-${index}`);
    for (const key of keys) rounds(pace, 5, fast, { key });
    const underWay = keys.map((key) => pace.begin(key, 0));
    for (let turn = 0; turn < 5; turn++)
      for (const [index, key] of keys.entries()) {
        expect(underWay.reduce((sum, { atOnce }) => sum + atOnce - atOnceMin, 0)).toBeLessThanOrEqual(sharedMax);
        serve(underWay[index]!, fast);
        pace.end(key, underWay[index]!, 0);
        underWay[index] = pace.begin(key, 0);
      }
    expect(underWay.map(({ atOnce }) => atOnce)).toEqual(keys.map(() => 30));
    expect(pace.begin('newcomer', 0).atOnce).toBe(5);
  });
});

it('a round ends early when the server fails or time is up, but not before its first twenty events', () => {
  expect(serve(new PacedRound(100, 0), fast)).toBe(1_000);
  expect(serve(new PacedRound(100, 0), (_, index) => (index < 300 ? 100 : null))).toBe(305);
  expect(serve(new PacedRound(100, 0), () => null)).toBe(20);
  expect(serve(new PacedRound(100, 0), fast, 3_001)).toBe(20);
});
