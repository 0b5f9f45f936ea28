import { expect, it } from '@jest/globals';
import type { AttemptResult } from '@floodgate/contracts';
import { HeldAttempts, heldMaxMs } from './held-attempts.js';

const waits: AttemptResult = { word: 'waits', waitMs: 500 };

function heldAttempts(): HeldAttempts {
  let nowMs = 0;
  return Object.assign(new HeldAttempts(), {
    now: () => nowMs,
    wait: (ms: number) => Promise.resolve(void (nowMs += ms)),
  });
}

it('gives up after five seconds, so that the buyer gets a response and asks again', async () => {
  expect(await heldAttempts().untilDecided('ann', () => Promise.resolve(waits))).toEqual({
    result: waits,
    heldMs: heldMaxMs,
  });
});

it('stops when the buyer has disconnected', async () => {
  const { heldMs } = await heldAttempts().untilDecided('ann', (isFirst) => (isFirst ? Promise.resolve(waits) : null));
  expect(heldMs).toBe(500);
});

it('holds one attempt of a person, and does not send the others meanwhile', async () => {
  const held = heldAttempts();
  const reserved = () => Promise.resolve<AttemptResult>({ word: 'reserved' });
  const wordOf = async (holder: string) => (await held.untilDecided(holder, reserved)).result.word;
  let meanwhile: string[] = [];
  await held.untilDecided('ann', async (isFirst) => {
    if (isFirst) return waits;
    meanwhile = [await wordOf('ann'), await wordOf('ben')];
    return reserved();
  });
  expect([...meanwhile, await wordOf('ann')]).toEqual(['waits', 'reserved', 'reserved']);
});
