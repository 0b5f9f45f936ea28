import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page, Request } from 'playwright-core';
import { operationOf } from '../../apps/gateway/src/openapi/openapi-document.js';
import { sharedSettings } from '../../tools/local-platform/src/supervisor/test-platform.js';
import { Api } from '../support/api.js';
import { startBrowser } from '../support/browser/browser.js';
import { startPlatform, type Platform } from '../support/platform.js';
import { Stage, type Role } from './console/walk/stage.js';
import { walkTests } from './console/walk/walk-tests.js';

// Imported by a variable name, so that the compiler does not include the console, which is for browsers, in this project.
const load = (name: string): Promise<any> => import(name);
const { areas }: { areas: { path: string; needs: string; title: { en: string } }[] } = await load(
  '../../apps/console/src/areas.ts',
);
const { roles }: { roles: Role[] } = await load('../../apps/console/src/frame/page.ts');

describe('promise: people run a sale in the browser, and see only what is theirs', () => {
  let platform: Platform;
  let browser: Browser;
  let stage: Stage;
  beforeAll(async () => {
    // Every page shows the health of the whole platform, and other files leave dead letters on the shared ones.
    [platform, browser] = await Promise.all([
      startPlatform({ serviceEnv: (_urls, stateDir) => Promise.resolve(sharedSettings(stateDir)) }),
      startBrowser(),
    ]);
    stage = new Stage(platform, new Api(platform.run), browser);
  });
  afterAll(async () => {
    await browser?.close();
    await platform?.stop();
  });

  /** Notes what a page must not show: refused requests and errors of its code. */
  function watch(page: Page): string[] {
    const errors: string[] = [];
    page.on('response', (response) => {
      if ([401, 403, 500].includes(response.status())) errors.push(`${response.status()} ${response.url()}`);
    });
    page.on('pageerror', (error) => errors.push(String(error)));
    return errors;
  }

  it.each(roles)('%s: each page of the navigation opens, and nothing on it is forbidden', async (role) => {
    const page = await stage.as(role);
    const errors = watch(page);
    const own = areas.filter(({ needs }) => operationOf(needs).roles.includes(role));
    for (const { path, title } of own) {
      await page.getByRole('link', { name: title.en, exact: true }).click();
      await page.waitForURL(`**/#/${path}**`);
      await page.locator('main h1').first().waitFor();
      await stage.untilResponse(page);
    }
    expect(errors).toEqual([]);
    const links = await page.locator('.side nav a').evaluateAll((all) => all.map((link) => link.getAttribute('href')));
    expect(links).toEqual(own.map(({ path }) => `#/${path}`));
    const other = areas.find((area) => !own.includes(area));
    if (!other) return;
    await stage.as(role, `#/${other.path}`);
    await page.getByText('You do not have access to this page').waitFor();
    expect(errors).toEqual([]);
  });

  it('the first view loads only from the gateway', async () => {
    const context = await browser.newContext({ locale: 'en-GB', viewport: { width: 390, height: 844 } });
    const token = stage.api.as(randomUUID(), 'merchant');
    const login = JSON.stringify({ token, name: 'Ann', expiresAtMs: Date.now() + 3_600_000 });
    await context.addInitScript((text) => localStorage.setItem('floodgate console login ', text), login);
    const page = await context.newPage();
    const requests: Request[] = [];
    page.on('requestfinished', (request) => requests.push(request));
    await page.goto(`${platform.run.gatewayUrl}/console/`, { waitUntil: 'networkidle' });
    await page.getByText('You are all caught up').waitFor({ state: 'attached' });
    await context.close();
    expect(new Set(requests.map((request) => new URL(request.url()).origin))).toEqual(
      new Set([platform.run.gatewayUrl]),
    );
  });

  // console.drill-spec.ts has the full size.
  walkTests(() => stage, { products: 20, letters: 20 });
});
