import { expect } from '@jest/globals';
import type { Browser, Page, Request } from 'playwright-core';
import type { Api } from '../../../support/api.js';
import { eventually } from '../../../support/eventually.js';
import type { Platform } from '../../../support/platform.js';
import { takePicture } from '../../../support/browser/picture.js';

export type Role = 'merchant' | 'approver' | 'operator' | 'support' | 'auditor';

/** What the walk through the console has so far. Each area's part continues where the last one ended. */
export class Stage {
  /** The sale that the merchant made from a spreadsheet. */
  sale = { id: '', title: '' };
  /** Paid orders of this sale, each with the account of its buyer. */
  readonly paid: { orderId: string; accountId: string }[] = [];
  private readonly pages = new Map<Role, Page>();
  private readonly pending = new Map<Page, Set<Request>>();

  constructor(
    readonly platform: Platform,
    readonly api: Api,
    readonly browser: Browser,
  ) {}

  /** The account that works in a role. Names differ between runs, because platforms are shared. */
  accountOf(role: Role): string {
    return `walk-${role}-${this.platform.namespace}`;
  }

  /**
   * The page of a person with this role, in a browser of its own, who has logged in by name.
   * @param place such as `#/sales`; absent: where the person is
   */
  async as(role: Role, place?: string): Promise<Page> {
    const page = this.pages.get(role) ?? (await this.logIn(role));
    if (place !== undefined) await page.goto(`${this.platform.run.gatewayUrl}/console/${place}`);
    return page;
  }

  private async logIn(role: Role): Promise<Page> {
    const context = await this.browser.newContext({ locale: 'en-GB', viewport: { width: 1280, height: 900 } });
    const page = await context.newPage();
    this.noteRequests(page);
    await page.goto(`${this.platform.run.gatewayUrl}/console/`);
    await page.locator(`input[value=${role}]`).check();
    await page.getByLabel('Your name').fill(this.accountOf(role));
    await page.keyboard.press('Enter');
    await page.locator('.side nav').waitFor();
    // The console then opens its first page, which would replace an address that the test opens before.
    await page.waitForURL(/#\/\w/);
    this.pages.set(role, page);
    return page;
  }

  private noteRequests(page: Page): void {
    const requests = new Set<Request>();
    this.pending.set(page, requests);
    page.on('request', (request) => requests.add(request));
    page.on('response', (response) => requests.delete(response.request()));
    page.on('requestfailed', (request) => requests.delete(request));
  }

  /**
   * Waits until the page has drawn itself and has a response to each request. Playwright's `networkidle` cannot do that: it comes only once
   * for a document, and never while an event stream is open.
   */
  async untilResponse(page: Page): Promise<void> {
    await eventually(async () => {
      // Pages send their requests after the frame in which they appear.
      await page.evaluate(
        () => new Promise((resolve) => (globalThis as any).requestAnimationFrame(() => setTimeout(resolve))),
      );
      expect([...this.pending.get(page)!].map((request) => request.url())).toEqual([]);
    });
  }

  /** Takes a picture for people, if they have asked for pictures. */
  picture(page: Page, name: string): Promise<void> {
    return takePicture(page, `walk-${name}`);
  }
}
