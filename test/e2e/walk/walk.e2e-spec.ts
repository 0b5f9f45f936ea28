import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { WalkArguments } from '../../../tools/commands/src/commands/walk.command.js';
import { startPlatform, type Platform } from '../../support/platform.js';
import { runWalks } from './run-walks.js';

/** `npm run walk` passes its arguments. `npm test` walks with fixed seeds, and has no time to shrink. */
const given = process.env['WALK'];
const { firstSeed, seeds, kills, shrinkMinutes }: WalkArguments = given
  ? JSON.parse(given)
  : { firstSeed: 1, seeds: 12, kills: false, shrinkMinutes: 0 };
/**
 * Few walks withdraw a sale with vouchers and goods, pass units on, or refund one ticket of an order that goes on. These seeds do.
 * After a change of the acts, run the mutants of the walk: they show whether this is still true.
 */
const rareSeeds = given ? [] : [21, 40, 56, 69, 78, 81, 84, 91, 119, 146, 149, 187];
const note = (line: string): void => void (given && process.stderr.write(`${line}\n`));
/** Each wait of a walk has its own limit. */
const timeoutMs = given ? 2 ** 31 - 1 : 600_000;

describe('promise: whatever people do, no unit is sold twice, and every cent is accounted for', () => {
  let platform: Platform;
  beforeAll(async () => {
    // One delay, because each adds dozens of queues to declare. With kills, the attempts must outlast a restart.
    platform = await startPlatform({
      secondSandbox: true,
      wallets: true,
      retryDelaysMs: [kills ? 10_000 : 1_000],
      privateServers: kills ? ['rabbitmq'] : [],
    });
  });
  afterAll(() => platform?.stop());

  it(
    'the platform agrees with the books of random walks',
    async () => {
      const stage = {
        platform,
        patienceMs: kills ? 240_000 : 60_000,
      };
      const walks = {
        seeds: [...Array.from({ length: seeds }, (_, at) => firstSeed + at), ...rareSeeds],
        kills,
        endsAtFault: !given,
        shrinkMs: shrinkMinutes * 60_000,
        note,
      };
      const stories = await runWalks(stage, walks);
      for (const story of stories) note(`\n${story}`);
      if (stories.length > 0) note(`\nlogs: ${platform.logDir}`);
      // The command has printed the stories already.
      expect(stories.flatMap((story) => story.split('\n').slice(0, given ? 1 : undefined))).toEqual([]);
    },
    timeoutMs,
  );
});
