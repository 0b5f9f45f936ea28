/**
 * @seconds 1500
 * @alone Beside a heavy drill, buyers time out for lack of CPU time, and the screen rightly shows that as well.
 */
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { healthCauses, type HealthCauseCode } from '@floodgate/contracts';
import type { Browser, Page } from 'playwright-core';
import type { ReceivedMail } from '../../tools/local-platform/src/mailbox/mailbox-page.js';
import { Observer } from '../../tools/local-platform/src/observe/observer.js';
import { floodgateDir } from '../../tools/local-platform/src/supervisor/clone-platform.js';
import { startBrowser } from '../support/browser/browser.js';
import { floodgate } from '../support/cli.js';
import { eventually } from '../support/eventually.js';
import { PrometheusClient, type Alert } from '../support/monitoring/prometheus.client.js';
import { harmlessCrowds } from './incidents/harmless-crowds.js';
import { incidents } from './incidents/incidents.js';
import { LiveSale, operator } from './incidents/live-sale.js';

const namedWithinMs = 60_000;
const pagedWithinMs = 120_000;
/** How long a fault stays after it is named, to give the screen time to flap. */
const watchedMs = { steady: 8_000, intermittent: 25_000 };
const recoveredWithinMs = 120_000;
const testWithinMs = 360_000;
const viewport = { width: 1_280, height: 800 };
const pictures = path.join(floodgateDir(), 'pages');

const at = new LiveSale();
let browser: Browser;
let page: Page;
let observer: Observer;
/** What the Pipeline page has shown as broken since the test began, such as `answer pay`, once for each time that it appeared. */
const alarms: string[] = [];

beforeAll(async () => {
  mkdirSync(pictures, { recursive: true });
  [browser] = await Promise.all([startBrowser(), at.start()]);
  const { run, stateDir, logDir } = at.platform;
  observer = await Observer.start(run, { stateDir, logDir, note: () => undefined });
  page = await openConsole();
  await logInByEmail();
  await page.exposeFunction('noteAlarm', (alarm: string) => void alarms.push(alarm));
  await page.evaluate(`let shown = [];
  new MutationObserver(() => {
    // While it loads a verdict, the page shows no alarms.
    if (!document.querySelector('.pipeline .is-live')) return;
    const broken = [...document.querySelectorAll('.pipeline :is([data-state=down], [data-state=degraded])')];
    const now = broken.flatMap(({ dataset }) =>
      ['cause', 'answer', 'stage'].filter((kind) => dataset[kind]).map((kind) => kind + ' ' + dataset[kind]));
    for (const alarm of now) if (!shown.includes(alarm)) noteAlarm(alarm);
    shown = now;
  }).observe(document.body, { subtree: true, childList: true, attributeFilter: ['data-cause', 'data-state'] })`);
  await untilHealthy();
  await takePicture(page, 'none');
}, testWithinMs);
afterEach(async () => {
  for (const cleanUp of at.afterwards.splice(0)) await cleanUp();
});
afterAll(async () => {
  await browser?.close();
  await observer?.stop();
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
    const mails = (await (await fetch(`${at.mailbox.url}/mails?to=${operator}`)).json()) as ReceivedMail[];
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

async function pagesAbout(cause: HealthCauseCode): Promise<Alert[]> {
  const firing = await new PrometheusClient(observer.url).firing();
  return firing.filter(({ labels }) => labels['severity'] === 'page' && labels['cause'] === cause);
}

/** Prometheus has the shipped rules and intervals, so a page takes as long as in production. */
async function expectPage(cause: HealthCauseCode, injectedAtMs: number): Promise<void> {
  await eventually(
    async () => {
      const runbooks = (await pagesAbout(cause)).map(({ annotations }) => annotations['runbook']);
      expect(runbooks).toContain(healthCauses[cause].runbook);
    },
    { timeoutMs: injectedAtMs + pagedWithinMs - Date.now() },
  );
  expect(Date.now() - injectedAtMs).toBeLessThanOrEqual(pagedWithinMs);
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

describe('promise: buyers who are rightly refused raise no alarm', () => {
  it.each(Object.entries(harmlessCrowds))(
    '%s',
    async (_name, play) => {
      await goTo('pipeline');
      await untilHealthy();
      alarms.length = 0;
      await play(at, AbortSignal.timeout(watchedMs.intermittent));
      await sleep(watchedMs.steady);
      expect(alarms).toEqual([]);
    },
    testWithinMs,
  );
});

describe('promise: the first screen shows the harm and the cause of an incident within a minute, blames nothing else and never flaps, and Prometheus pages within two', () => {
  it.each(Object.entries(incidents))(
    '%s',
    async (name, { cause, stage, harms, mayHarm = [], isIntermittent, says, inject }) => {
      await goTo('pipeline');
      await untilHealthy();
      // The previous incident may have had the same cause.
      await eventually(async () => expect(await pagesAbout(cause)).toEqual([]), { timeoutMs: recoveredWithinMs });
      alarms.length = 0;
      const repair = await inject(at);
      const injectedAtMs = Date.now();
      try {
        const selector = `.pipeline [data-cause=${cause}]`;
        const answers = harms.map((step) => `[data-answer=${step}]:is([data-state=down], [data-state=degraded])`);
        const expected = [page.locator(selector, { hasText: says }), ...answers.map((one) => page.locator(one))];
        await Promise.all(expected.map((one) => one.waitFor({ timeout: namedWithinMs })));
        process.stdout.write(`${name}: named after ${Math.round((Date.now() - injectedAtMs) / 1_000)} s\n`);
        await expectOnFirstScreen(selector);
        await sleep(watchedMs[isIntermittent ? 'intermittent' : 'steady']);
        for (const one of expected) expect(await one.count()).toBe(1);
        await takePicture(page, name);

        await goTo(`sales/${at.sale.id}`);
        await expectOnFirstScreen(`.health-banner [data-cause=${cause}]`);
        await goTo('pipeline');
        await expectPage(cause, injectedAtMs);
        if (cause === 'postgres-down') await checkLoggedOut();
      } catch (error) {
        await takePicture(page, `${name}-failed`);
        throw error;
      } finally {
        await repair();
      }
      await untilHealthy();
      process.stdout.write(`${name}: cleared, having shown ${alarms.join(', ')}\n`);
      const required = [
        `cause ${cause}`,
        ...(stage ? [`stage ${stage}`] : []),
        ...harms.map((step) => `answer ${step}`),
      ];
      const tolerated = mayHarm.map((step) => `answer ${step}`).filter((alarm) => alarms.includes(alarm));
      expect(alarms.toSorted()).toEqual([...required, ...tolerated].toSorted());
    },
    testWithinMs,
  );
});
