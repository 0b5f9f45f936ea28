import { afterAll, beforeAll, describe } from '@jest/globals';
import type { Browser } from 'playwright-core';
import { Stage } from '../browser/console/walk/stage.js';
import { walkTests } from '../browser/console/walk/walk-tests.js';
import { Api } from '../support/api.js';
import { startBrowser } from '../support/browser/browser.js';
import { startPlatform, type Platform } from '../support/platform.js';

describe('promise: people run a large sale in the browser', () => {
  let platform: Platform;
  let browser: Browser;
  let stage: Stage;
  beforeAll(async () => {
    [platform, browser] = await Promise.all([startPlatform(), startBrowser()]);
    stage = new Stage(platform, new Api(platform.run), browser);
  });
  afterAll(async () => {
    await browser?.close();
    await platform?.stop();
  });

  walkTests(() => stage, { products: 2_000, letters: 1_000 });
});
