import { expect } from '@jest/globals';
import type { Locator, Page } from 'playwright-core';
import { localTime } from '../../../apps/console/src/parts/local-time.js';
import { eventually } from '../../support/eventually.js';

/** The reader waits up to two minutes for the first-come sale to open. */
const untilOpen = { timeout: 150_000 };

/** The browser of the tutorial's reader: the console, and the storefront in a second tab. */
export class ReaderBrowser {
  /** The tab in front. */
  page: Page;

  constructor(private readonly consoleTab: Page) {
    this.page = consoleTab;
  }

  /** Clicks or fills in what has this name. An open dialog hides the rest of the page. */
  async use(name: string, value: string | null): Promise<void> {
    const within = this.page.locator('dialog[open], body:not(:has(dialog[open]))');
    const target = (value === null ? this.clickable(within, name) : within.getByLabel(name, { exact: true })).last();
    if (value === null) await target.click();
    else if (await target.evaluate(({ tagName }) => tagName === 'SELECT')) await target.selectOption(value);
    else await target.fill(value);
    // A reader waits while a button is busy.
    await eventually(async () => expect(await this.page.locator('button[aria-busy=true]').count()).toBe(0));
  }

  schedule(name: string, minutes: number): Promise<void> {
    return this.use(name, localTime(new Date(Date.now() + minutes * 60_000).toISOString()));
  }

  /** Matches the case too, or "Everything is working" would be found in a sentence that doubts it. */
  read(text: string): Promise<void> {
    return this.page
      .getByText(new RegExp(RegExp.escape(text)))
      .first()
      .waitFor(untilOpen);
  }

  /** An order is in the list about a second after its payment, which is sooner than a reader gets there. */
  async openNewestOrder(paidId: string): Promise<void> {
    const newest = this.page.locator('.list tbody tr').first();
    const paid = newest.filter({ has: this.page.locator('.chip.open') }).locator(`a[href*="${paidId}"]`);
    await eventually(
      async () => {
        await this.page.reload();
        await paid.click({ timeout: 10_000 });
      },
      { timeoutMs: 60_000 },
    );
    await this.page.locator('article.order .chip.open').first().waitFor();
  }

  async openStorefront(): Promise<void> {
    [this.page] = await Promise.all([this.page.context().waitForEvent('page'), this.saleLink().click()]);
  }

  backToConsole(): Promise<void> {
    this.page = this.consoleTab;
    return this.page.bringToFront();
  }

  openAccountMenu(): Promise<void> {
    return this.page.locator('button.account').click();
  }

  async endOfLink(): Promise<string> {
    return (await this.saleLink().innerText()).split('/').at(-1)!;
  }

  private saleLink(): Locator {
    return this.consoleTab.locator('.share-sale a[target]').first();
  }

  private clickable(within: Locator, name: string): Locator {
    const exactly = { name, exact: true };
    const escaped = RegExp.escape(name);
    // The accessible name of the storefront's main button names the product, but a reader goes by its text.
    const byText = within.getByRole('button').filter({ hasText: new RegExp(`^${escaped}$`) });
    return byText
      .or(within.getByRole('button', exactly))
      .or(within.getByRole('link', exactly))
      .or(within.getByRole('tab', exactly))
      .or(within.getByRole('checkbox', exactly))
      .or(within.getByRole('radio', { name: new RegExp(`^${escaped}`) }));
  }
}
