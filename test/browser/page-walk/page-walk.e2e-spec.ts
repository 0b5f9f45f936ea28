import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser } from 'playwright-core';
import type { WalkArguments } from '../../../tools/commands/src/commands/walk-command.js';
import { Api, expectStatus } from '../../support/api.js';
import { startBrowser } from '../../support/browser/browser.js';
import { sharedPlatform, startPlatform, type Platform } from '../../support/platform.js';
import { walk } from './walk.js';

/** `npm run walk -- --page` passes its arguments. `npm test` uses the shared platform, which sends no mails, so buyers log in by name. */
const given = JSON.parse(process.env['WALK'] ?? 'null') as WalkArguments | null;
/** Storefront and element, each kind of arrival, a link from an advertisement, expired tokens, and a first-come sale. */
const usualSeeds = [1, 6, 11, 15, 21];
const seeds = given ? Array.from({ length: given.seeds }, (_, at) => given.firstSeed + at) : usualSeeds;
const note = (line: string): void => void (given && process.stderr.write(`${line}\n`));
/** A walk mostly waits. This many keep two cores busy. */
const walksAtOnce = 8;
/** Each wait of a walk has its own limit. */
const timeoutMs = given ? 2 ** 31 - 1 : 600_000;

describe("promise: the buyer's page leads to one paid order, whatever happens to the phone", () => {
  let platform: Platform;
  let browser: Browser;
  let api: Api;
  beforeAll(async () => {
    platform = await (given
      ? startPlatform({ mailbox: true, ...(given.distDir && { distDir: given.distDir }) })
      : sharedPlatform());
    browser = await startBrowser();
    api = new Api(platform.run);
    expectStatus(200, await api.admin('operator', 'PUT', '/switches/line.draw-seconds', { value: 1 }));
  });
  afterAll(async () => {
    await api?.resetSwitches();
    await browser?.close();
    await platform?.stop();
  });

  it(
    'random walks break no rule',
    async () => {
      const waiting = seeds.values();
      const failures: string[] = [];
      let done = 0;
      let requests = 0;
      let sleepers = 0;
      const work = async (): Promise<void> => {
        for (const seed of waiting) {
          const { steps, moments, broken } = await walk(browser, platform.run, seed);
          if (moments.has('request')) requests++;
          if (moments.has('sleep')) sleepers++;
          note(`${++done}/${seeds.length} seed ${seed}: ${steps.length} steps${broken ? `, BROKEN: ${broken}` : ''}`);
          if (broken || seeds.length === 1) note(steps.map((step) => `    ${step}`).join('\n'));
          if (broken) failures.push(`npm run walk -- --page --seed ${seed}: ${broken}`, ...(given ? [] : steps));
        }
      };
      await Promise.all(Array.from({ length: walksAtOnce }, work));
      // On a busy machine, fewer buyers are quick enough to ask before their turn.
      note(`${requests} buyers have read "You're in the queue", and ${sleepers} of them slept through the opening`);
      expect(failures).toEqual([]);
    },
    timeoutMs,
  );
});
