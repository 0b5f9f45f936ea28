/**
 * @seconds 300
 */
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import type { ReceivedMail } from '../../tools/local-platform/src/mailbox/mailbox-page.js';
import { floodgateDir } from '../../tools/local-platform/src/supervisor/clone-platform.js';
import { startBrowser } from '../support/browser/browser.js';
import { floodgate } from '../support/cli.js';
import { eventually } from '../support/eventually.js';
import { incidents } from './incidents/incidents.js';
import { LiveSale, operator } from './incidents/live-sale.js';

const namedWithinMs = 60_000;
const recoveredWithinMs = 120_000;
const testWithinMs = 360_000;
const viewport = { width: 1_280, height: 800 };
const pictures = path.join(floodgateDir(), 'pages');

const at = new LiveSale();
let browser: Browser;
let page: Page;
/** Every cause that the console has shown since the test began. */
const blamed = new Set<string>();

beforeAll(async () => {
  mkdirSync(pictures, { recursive: true });
  [browser] = await Promise.all([startBrowser(), at.start()]);
  page = await openConsole();
  await logInByEmail();
  await page.exposeFunction('noteCause', (code: string) => void blamed.add(code));
  await page.evaluate(`new MutationObserver(() => {
    for (const { dataset } of document.querySelectorAll('[data-cause]')) noteCause(dataset.cause);
  }).observe(document.body, { subtree: true, childList: true, attributeFilter: ['data-cause'] })`);
  await untilHealthy();
  await takePicture(page, 'none');
}, testWithinMs);
afterEach(async () => {
  for (const cleanUp of at.afterwards.splice(0)) await cleanUp();
});
afterAll(async () => {
  await browser?.close();
  await at.stop();
}, testWithinMs);

async function openConsole(): Promise<Page> {
  const opened = await (await browser.newContext({ locale: 'en-GB', viewport })).newPage();
  await opened.goto(`${at.platform.run.gatewayUrl}/console/#/pipeline`);
  return opened;
}

async function logInByEmail(): Promise<void> {
  await page.getByRole('button', { name: 'Log in by email' }).click();
  await page.getByLabel('Email address').fill(operator);
  await page.keyboard.press('Enter');
  const code = await eventually(async () => {
    const mails = (await (
      await fetch(`${at.platform.run.mailbox!.url}/mails?to=${operator}`)
    ).json()) as ReceivedMail[];
    return /^\d{6,}/m.exec(mails[0]!.text)![0];
  });
  await page.getByLabel('Login code').fill(code);
  await page.locator('.pipeline').waitFor();
}

/** The screen must be right, so buyers must also be paying again. */
async function untilHealthy(): Promise<void> {
  const { paid } = at;
  await eventually(() => expect(at.paid).toBeGreaterThan(paid), { timeoutMs: recoveredWithinMs });
  await page.locator('.pipeline[data-state=ok]').waitFor({ timeout: recoveredWithinMs });
}

const takePicture = (shown: Page, name: string) =>
  shown.screenshot({ path: path.join(pictures, `incident-${name}.png`) });
const goTo = (place: string) => page.evaluate(`location.hash = '#/${place}'`);

/** It has no box for a moment while the console changes pages. */
const expectOnFirstScreen = (selector: string): Promise<void> =>
  eventually(async () => {
    const box = await page.locator(selector).boundingBox();
    expect(box ? box.y + box.height : Infinity).toBeLessThanOrEqual(viewport.height);
  });

/** Nobody can log in, so the login page says so, and the command line needs no login. */
async function checkLoggedOut(): Promise<void> {
  const visitor = await openConsole();
  await visitor.locator('.logins-down').waitFor();
  await takePicture(visitor, 'logged-out');
  expect(await visitor.locator('body').innerText()).not.toContain('Postgres');
  await visitor.context().close();
  const stranger = { gatewayUrl: at.platform.run.gatewayUrl, jwtSecret: 'not the secret of this platform' };
  const { exit, out } = await floodgate(stranger, ['health', '--internal', at.service('gateway').internalUrl]);
  expect([exit, out]).toEqual([1, expect.stringContaining('Postgres is down.')]);
}

describe('promise: the first screen names the cause of an incident within a minute, and blames nothing else', () => {
  it.each(Object.entries(incidents))(
    '%s',
    async (name, { cause, stage, says, inject }) => {
      await goTo('pipeline');
      await untilHealthy();
      blamed.clear();
      const repair = await inject(at);
      const injectedAtMs = Date.now();
      try {
        const selector = `.pipeline [data-cause=${cause}]`;
        await page.locator(selector, { hasText: says }).waitFor({ timeout: namedWithinMs });
        process.stdout.write(`${name}: named after ${Math.round((Date.now() - injectedAtMs) / 1_000)} s\n`);
        await expectOnFirstScreen(selector);
        const broken = page.locator('.pipeline [data-stage]:is([data-state=down], [data-state=degraded])');
        expect(await broken.getAttribute('data-stage')).toBe(stage);
        await takePicture(page, name);

        await goTo(`sales/${at.sale.id}`);
        await expectOnFirstScreen(`.health-banner [data-cause=${cause}]`);
        await goTo('pipeline');
        if (cause === 'postgres-down') await checkLoggedOut();
      } catch (error) {
        await takePicture(page, `${name}-failed`);
        throw error;
      } finally {
        await repair();
      }
      await untilHealthy();
      expect([...blamed]).toEqual([cause]);
    },
    testWithinMs,
  );
});
