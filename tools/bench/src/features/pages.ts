import type { Page, Request } from 'playwright-core';

import type { Shop } from './shop.js';

export type PageName = `${'console' | 'storefront'}/${string}`;

const showsWithinMs = 30_000;
const lookEveryMs = 50;
const desktop = { width: 1_366, height: 900 };
const phone = { width: 390, height: 844 };

/** Opens an empty tab: the merchant's on a desktop, or a visitor's on a phone. The action reports the CPU time of its main thread. */
export async function openPage(
  shop: Shop,
  name: PageName,
  path: string,
  shows: string,
): Promise<() => Promise<{ clientUs: number }>> {
  const isConsole = name.startsWith('console/');
  const browser = await shop.chromium.get();
  const context = await browser.newContext({ locale: 'en-GB', viewport: isConsole ? desktop : phone });
  shop.cleanUps.push(() => context.close());
  const login = { token: shop.as('merchant').sender.token, name: 'Ann', expiresAtMs: Date.now() + 3_600_000 };
  if (isConsole)
    await context.addInitScript(
      `localStorage.setItem('floodgate console login ', ${JSON.stringify(JSON.stringify(login))})`,
    );
  const page = await context.newPage();
  const devTools = await context.newCDPSession(page);
  await devTools.send('Performance.enable', { timeDomain: 'threadTicks' });
  return async () => {
    await load(page, `${shop.stage.run.gatewayUrl}${isConsole ? '/console/#/' : '/'}${path}`, shows);
    const { metrics } = await devTools.send('Performance.getMetrics');
    return { clientUs: metrics.find((metric) => metric.name === 'TaskDuration')!.value * 1e6 };
  };
}

async function load(page: Page, url: string, shows: string): Promise<void> {
  const pending = new Set<Request>();
  // The console's live figures are a stream that never ends.
  page.on('request', (request) => request.url().includes('/admin/live') || pending.add(request));
  page.on('requestfinished', (request) => pending.delete(request));
  page.on('requestfailed', (request) => pending.delete(request));
  const text =
    "[document.body, ...[...document.querySelectorAll('floodgate-sale')].map((sale) => sale.shadowRoot)].map((root) => root?.textContent).join()";
  const isShown = `${text}.includes(${JSON.stringify(shows)}) && !document.querySelector('.is-loading')`;
  const untilMs = Date.now() + showsWithinMs;
  await page.goto(url, { waitUntil: 'commit' });
  // Twice in a row, because one answer often leads to the next request.
  for (let done = 0; done < 2; done = pending.size === 0 && (await page.evaluate(isShown)) ? done + 1 : 0) {
    if (Date.now() > untilMs)
      throw new Error(
        `the page ${pending.size > 0 ? `still waits for ${[...pending][0]!.url()}` : `doesn't show "${shows}"`}`,
      );
    await page.waitForTimeout(lookEveryMs);
  }
  const [fault] = await page.locator('.notice.fault').allTextContents();
  if (fault !== undefined) throw new Error(`the page shows an error: ${fault}`);
}
