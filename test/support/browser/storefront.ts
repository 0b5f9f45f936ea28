import type { Browser, BrowserContext, BrowserContextOptions, Page } from 'playwright-core';

import type { Buyer } from '../api.js';

/** A new browser in which the buyer is logged in at the storefront. */
export async function logIn(
  browser: Browser,
  buyer: Buyer,
  options: { clockAheadMs?: number; device?: BrowserContextOptions } = {},
): Promise<BrowserContext> {
  const context = await browser.newContext({ locale: 'en-GB', ...options.device });
  const login = { token: buyer.token, name: 'Ann', expiresAtMs: Date.now() + 3_600_000 };
  await context.addInitScript((text) => localStorage.setItem('floodgate login ', text), JSON.stringify(login));
  if (options.clockAheadMs)
    await context.addInitScript((aheadMs) => {
      const now = Date.now.bind(Date);
      Date.now = () => now() + aheadMs;
    }, options.clockAheadMs);
  return context;
}

/** Waits until the page shows the text. */
export const shows = (page: Page, text: string | RegExp): Promise<void> =>
  page.getByText(text).first().waitFor({ timeout: 30_000 });

export const buttonOf = (page: Page, name: string | RegExp) => page.getByRole('button', { name });

/** Makes the storefront list only the sales of one merchant, because a shared platform also has those of earlier test files. */
export async function listOnly(context: BrowserContext, merchantId: string): Promise<void> {
  await context.route(
    ({ pathname }) => pathname === '/v1/sales',
    (route) => {
      const url = new URL(route.request().url());
      url.searchParams.set('merchantId', merchantId);
      return route.continue({ url: url.href });
    },
  );
}

/** Scripts that make a browser act as if it blocked all cookies, or had no space in `localStorage`. */
export const brokenStorages = {
  blocked: `{
    const refuse = () => { throw new DOMException('Access is denied', 'SecurityError'); };
    for (const name of ['localStorage', 'sessionStorage']) Object.defineProperty(window, name, { get: refuse });
    if (navigator.locks) navigator.locks.request = async () => refuse();
  }`,
  full: `{
    const { setItem } = Storage.prototype;
    Storage.prototype.setItem = function (name, value) {
      if (this === localStorage) throw new DOMException('No space', 'QuotaExceededError');
      setItem.call(this, name, value);
    };
  }`,
};
