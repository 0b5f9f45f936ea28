/**
 * @seconds 150
 */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { loadScenario, type Scenario } from '../../tools/scenario/src/plan/scenario-file.js';
import { play } from '../../tools/scenario/src/play.js';
import { Api } from '../support/api.js';
import { sharedPlatform, type Platform } from '../support/platform.js';
import { codeImportTests, codeIssueTests } from './sale-kinds/codes.js';
import { playFirstSession } from './sale-kinds/sessions.js';

let platform: Platform;
let playSecondSession: () => Promise<void>;
beforeAll(async () => {
  platform = await sharedPlatform();
  // Two sessions must be a minute apart. The other tests run meanwhile.
  playSecondSession = await playFirstSession(new Api(platform.run));
});
afterAll(() => platform?.stop());

it('promise: a staff sale with payment at pickup ends clean', async () => {
  const { scenario, csv } = loadScenario('internal-sale');
  const small = {
    ...scenario,
    sale: { ...scenario.sale, paymentWindowSeconds: 15, collect: { withinSeconds: 20, missingShare: 0.3 } },
    stock: { ...scenario.stock, items: 40, units: 200 },
    attempts: { ...scenario.attempts, buyers: 100, seconds: 3, peakPerSecond: 60 },
  } as Scenario;
  const report: string[] = [];
  const options = {
    name: 'internal-sale',
    run: platform.run,
    signal: AbortSignal.timeout(240_000),
    note: (line: string) => void report.push(line),
  };
  const { verdict } = await play({ scenario: small, csv }, options);
  expect(verdict === 'clean' ? verdict : report.join('\n')).toBe('clean');
}, 300_000);

describe('promise: large files of codes are imported', () => {
  codeImportTests(() => platform);
});

describe('promise: the sessions of an activity are approved together, and share their units', () => {
  it('what is left of the first session is sold in the second, nothing twice, and not to the same buyer', async () => {
    await expect(playSecondSession()).resolves.toBeUndefined();
  }, 240_000);
});

// This part is the last, because it empties Redis.
describe('promise: buyers who paid but got no code are refunded', () => {
  codeIssueTests(() => platform);
});
