import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { chromium, type Browser, type Locator, type Page } from 'playwright-core';

import { chromiumOptions } from '../../../tools/local-platform/src/infra/chromium.js';

const axeScript = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** Starts Chromium. See {@link chromiumOptions}. */
export async function startBrowser(hosts: Readonly<Record<string, string>> = {}): Promise<Browser> {
  return chromium.launch(await chromiumOptions(hosts));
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

/** Whether all of an element is inside the screen, and nothing lies over its middle, top or bottom. */
export const isSeen = (element: Locator): Promise<boolean> =>
  element.evaluate((one: any) => {
    const { left, top, right, bottom } = one.getBoundingClientRect();
    const { innerWidth, innerHeight } = globalThis as any;
    const isOnTop = (y: number): boolean => one.contains(one.getRootNode().elementFromPoint((left + right) / 2, y));
    const isInside = left >= 0 && top >= 0 && right <= innerWidth && bottom <= innerHeight;
    return isInside && [top + 2, (top + bottom) / 2, bottom - 2].every(isOnTop);
  });
