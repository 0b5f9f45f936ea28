/**
 * @seconds 147
 */
import { afterAll, beforeAll, describe, it, jest } from '@jest/globals';
import path from 'node:path';
import { Clocks } from '../../tools/chaos/src/clocks.js';
import { serviceNames } from '../../tools/local-platform/src/supervisor/services.js';
import { Api } from '../support/api.js';
import { startPlatform, type Platform } from '../support/platform.js';
import { expectChangedTerms } from './running-sales/changed-terms.js';
import { expectLockedLaneAlone } from './running-sales/locked-lane.js';
import { expectMovedClosing, expectPostponedOpening } from './running-sales/moved-times.js';
import { expectExactTimes } from './running-sales/wrong-clocks.js';

jest.setTimeout(300_000);
/** Clocks are five minutes wrong in both directions, so two processes can differ by ten minutes. */
const skewMs = 300_000;

let platform: Platform;
let api: Api;
let clocks: Clocks;

beforeAll(async () => {
  platform = await startPlatform({
    serviceEnv: async (_urls, stateDir) => {
      clocks = new Clocks(path.join(stateDir, 'clocks'));
      return Object.fromEntries(serviceNames.map((name) => [name, clocks.environmentOf(name)]));
    },
  });
  api = new Api(platform.run);
});
afterAll(() => platform?.stop());

// These tests mostly wait, each for its own sales.
describe('promise: a sale sells by the terms and times that its buyers saw, and no sale holds up another', () => {
  it.concurrent('a later opening waits for a second person who has seen it, keeps the numbers, and then applies', () =>
    expectPostponedOpening(api));

  it.concurrent('a sale that is prolonged sells after its first closing time, and one that is shortened stops', () =>
    expectMovedClosing(api));

  it.concurrent('every field changes while buyers buy, and the export explains every order', () =>
    expectChangedTerms(platform));

  it.concurrent('while a lane is locked, another sale sells, and an ended one is audited and archived', () =>
    expectLockedLaneAlone(platform));
});

describe('promise: a sale opens and ends by the clock of Redis, even if the clocks of the services are wrong', () => {
  it.each([
    ['gateway and seckill fast, order and promotion slow', skewMs],
    ['gateway and seckill slow, order and promotion fast', -skewMs],
  ])('%s', async (_name, aheadMs) => {
    await Promise.all([
      clocks.set('gateway', aheadMs),
      clocks.set('seckill', aheadMs),
      clocks.set('order', -aheadMs),
      clocks.set('promotion', -aheadMs),
    ]);
    await expectExactTimes(api);
  });
});
