import type { Browser, Page } from 'playwright-core';
import type { Api } from '../../../support/api.js';
import type { Platform } from '../../../support/platform.js';
import { takePicture } from '../../../support/picture.js';

export type Role = 'merchant' | 'approver' | 'operator' | 'support' | 'auditor';

/** What the walk through the console has so far. Each area's part continues where the last one ended. */
export class Stage {
  /** The sale that the merchant made from a spreadsheet. */
  sale = { id: '', title: '' };
  /** Paid orders of this sale, each with the account of its buyer. */
  readonly paid: { orderId: string; accountId: string }[] = [];
  private readonly pages = new Map<Role, Page>();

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
    await page.goto(`${this.platform.run.gatewayUrl}/console/`);
    await page.locator(`input[value=${role}]`).check();
    await page.getByLabel('Your name').fill(this.accountOf(role));
    await page.keyboard.press('Enter');
    await page.locator('.side nav').waitFor();
    this.pages.set(role, page);
    return page;
  }

  /** Takes a picture, for people. */
  picture(page: Page, name: string): Promise<void> {
    return takePicture(page, `walk-${name}`);
  }
}
