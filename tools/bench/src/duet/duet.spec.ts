import { describe, expect, it } from '@jest/globals';

import { playDuet, type Duet } from './duet.js';

const play = <T>(side: (name: string, duet: Duet) => Promise<T>, signal = new AbortController().signal): Promise<T[]> =>
  playDuet(['a', 'b'], side, signal);
const nextTurn = (): Promise<void> => new Promise((resolve) => void setImmediate(resolve));

describe('a duet', () => {
  it.each(['a', 'b'])('keeps both sides in step and lets each go first equally often, if %s is late', async (late) => {
    const order: string[] = [];
    const results = await play(async (name, duet) => {
      for (let step = 0; step < 8; step++) {
        if (name === late) await nextTurn();
        await duet.meet();
        order.push(name);
      }
      return name;
    });
    expect(order.join('')).toBe(['ab', 'ba', 'ba', 'ab', 'ba', 'ab', 'ab', 'ba'].join(''));
    expect(results).toEqual(['a', 'b']);
  });

  it('agrees only if both sides say yes', async () => {
    const responses = await play(async (name, duet) => [
      await duet.agree(true),
      await duet.agree(name === 'a'),
      await duet.agree(name === 'b'),
    ]);
    expect(responses).toEqual([
      [true, false, false],
      [true, false, false],
    ]);
  });

  it('keeps meetings at different places apart', async () => {
    const met: number[] = [];
    await play(async (name, duet) => {
      if (name === 'a') await Promise.all([1, 2].map((place) => duet.meet(place).then(() => met.push(place))));
      else for (const place of [2, 1]) await duet.meet(place);
    });
    expect(met).toEqual([2, 1]);
  });

  it('throws the first failure, after the other side has cleaned up', async () => {
    let cleaned = false;
    const played = play(async (name, duet) => {
      if (name === 'b') throw new Error('no sale');
      await duet.meet().finally(async () => {
        await nextTurn();
        cleaned = true;
      });
    });
    await expect(played).rejects.toThrow('no sale');
    expect(cleaned).toBe(true);
  });

  it('fails instead of waiting for a side that has ended', async () => {
    const played = play(async (name, duet) => {
      if (name === 'a') await nextTurn().then(() => duet.meet());
    });
    await expect(played).rejects.toThrow('the other side of the duet has ended');
  });

  it('stops sides that wait at different places', async () => {
    const stop = new AbortController();
    const played = play((name, duet) => duet.meet(name === 'a' ? 1 : 2), stop.signal);
    stop.abort();
    await expect(played).rejects.toThrow('stopped');
  });
});
