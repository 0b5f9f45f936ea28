/**
 * @seconds 155
 */
import { afterAll, beforeAll, describe } from '@jest/globals';
import type { Browser } from 'playwright-core';
import { Stage } from '../browser/console/walk/stage.js';
import { walkTests } from '../browser/console/walk/walk-tests.js';
import { Api } from '../support/api.js';
import { startBrowser } from '../support/browser/browser.js';
import { startPlatform, type Platform } from '../support/platform.js';
import { uploadTests } from './console/uploads.js';
import { weekTests } from './console/week.js';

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

// This part is the first, because memory that the gateway has taken for other work would hide its growth.
describe('promise: uploads cannot fill the memory of a gateway', () => {
  uploadTests(() => platform);
});
describe('promise: nothing of a merchant’s week needs a terminal', () => {
  weekTests(() => stage);
});
describe('promise: people run a large sale in the browser', () => {
  walkTests(() => stage, { products: 2_000, letters: 1_000 });
});
