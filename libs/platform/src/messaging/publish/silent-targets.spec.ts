import { describe, expect, it } from '@jest/globals';
import { SilentTargets } from './silent-targets.js';

describe('a target without confirms', () => {
  it('needs a new channel after three time-outs in a row', () => {
    const targets = new SilentTargets();
    expect([0, 5, 10].map((sentAt) => targets.failed('orders', sentAt, sentAt + 5))).toEqual([false, false, true]);
  });

  it('counts time-outs of messages that were under way together as one', () => {
    const targets = new SilentTargets();
    expect([0, 1, 2, 3, 4].map((sentAt) => targets.failed('orders', sentAt, sentAt + 5))).not.toContain(true);
  });

  it('has its own count, which starts again after a response or with a new channel', () => {
    const targets = new SilentTargets();
    const lose = (target: string, sentAt: number) => targets.failed(target, sentAt, sentAt + 5);
    expect([lose('orders', 0), lose('orders', 5), lose('news', 10)]).toEqual([false, false, false]);
    targets.confirmed('news');
    expect(lose('orders', 10)).toBe(true);
    targets.confirmed('orders');
    expect([lose('orders', 15), lose('orders', 20)]).toEqual([false, false]);
    targets.clear();
    expect(lose('orders', 25)).toBe(false);
  });
});
