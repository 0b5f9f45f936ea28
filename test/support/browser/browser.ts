import { mkdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { chromium, type Browser, type Locator, type Page } from 'playwright-core';

import { loadToolsConfig } from '../../../tools/local-platform/src/config.js';
import { canInstall, install } from '../../../tools/local-platform/src/infra/apt.js';
import { findBinary } from '../../../tools/local-platform/src/process/find-binary.js';
import { floodgateDir } from '../../../tools/local-platform/src/supervisor/clone-platform.js';

const axeScript = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/**
 * Starts Chromium without a window. It reaches only this machine.
 * @param hosts addresses by the host that a page names, such as `{ 'localhost:5173': '127.0.0.1:40123' }`
 */
export async function startBrowser(hosts: Readonly<Record<string, string>> = {}): Promise<Browser> {
  const rules = Object.entries(hosts).map(([host, address]) => `MAP ${host} ${address}`);
  return chromium.launch({
    executablePath: await provideChromium(),
    args: [
      `--host-resolver-rules=${[...rules, 'MAP * ~NOTFOUND', 'EXCLUDE 127.0.0.1'].join(', ')}`,
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
    ],
  });
}

/**
 * Stops all scripts, timers and messages of a tab, as a phone does in the background. It uses the debugger, because Chromium freezes no tab
 * that Playwright keeps visible.
 * @returns wakes the tab
 */
export async function freeze(page: Page): Promise<() => Promise<void>> {
  const session = await page.context().newCDPSession(page);
  await session.send('Debugger.enable');
  const paused = new Promise((resolve) => session.once('Debugger.paused', resolve));
  // The script also ends if the tab leaves its page.
  await Promise.race([paused, session.send('Runtime.evaluate', { expression: 'debugger' }).catch(() => {})]);
  return () => session.detach();
}

/** What axe finds wrong on a page, and in its frames. */
export async function accessibilityErrors(page: Page): Promise<string[]> {
  if (!(await page.evaluate(() => 'axe' in globalThis))) await loadAxe(page);
  for (const frame of page.mainFrame().childFrames()) {
    const isSandboxed = (await (await frame.frameElement()).getAttribute('sandbox')) !== null;
    if (!isSandboxed) await frame.evaluate(axeScript);
  }
  return page.evaluate(findViolations);
}

/** A tab keeps the compiled code of this script for its later pages. With `page.evaluate`, each page would compile it. */
async function loadAxe(page: Page): Promise<void> {
  const session = await page.context().newCDPSession(page);
  await session.send('Runtime.evaluate', { expression: axeScript });
  await session.detach();
}

/** Runs in the browser. It returns only texts, because axe's whole result is large. */
async function findViolations(): Promise<string[]> {
  const { axe, document } = globalThis as any;
  const { violations } = await axe.run(document, { resultTypes: ['violations'] });
  return violations.flatMap(({ id, nodes }: any) =>
    nodes.map(({ target, failureSummary }: any) => `${id} ${target.join(' ')} ${failureSummary}`),
  );
}

/** The headless shell is Chromium without windows: it needs a quarter of the CPU time to open a page. */
const provideChromium = (): Promise<string> =>
  provideFromDebian(
    'chromium-headless-shell',
    'chromium-headless-shell',
    'chromium',
    'chromium-browser',
    'google-chrome',
  );

/** Finds the first of these programs, or else installs the package. Throws an error that says what is missing if it can't. */
export async function provideFromDebian(packageName: string, ...programs: string[]): Promise<string> {
  const find = (): string | undefined => findBinary(loadToolsConfig().PATH, ...programs);
  const found = find();
  if (found) return found;
  if (!canInstall())
    throw new Error(`missing on this machine: ${packageName}; install it, or run as root on Debian or Ubuntu`);
  const folder = path.join(floodgateDir(), 'logs');
  mkdirSync(folder, { recursive: true });
  await install([packageName], path.join(folder, 'apt.log'));
  const installed = find();
  if (!installed) throw new Error(`${packageName} is still missing, though apt-get installed it`);
  return installed;
}

/** Whether all of an element is inside the screen, and nothing lies over its middle, top or bottom. */
export const isSeen = (element: Locator): Promise<boolean> =>
  element.evaluate((one: any) => {
    const { left, top, right, bottom } = one.getBoundingClientRect();
    const { innerWidth, innerHeight } = globalThis as any;
    const isOnTop = (y: number): boolean => one.contains(one.getRootNode().elementFromPoint((left + right) / 2, y));
    const isInside = left >= 0 && top >= 0 && right <= innerWidth && bottom <= innerHeight;
    return isInside && [top + 2, (top + bottom) / 2, bottom - 2].every(isOnTop);
  });
