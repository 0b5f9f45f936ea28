import { setTimeout as sleep } from 'node:timers/promises';
import type { BrowserContext, CDPSession, Page } from 'playwright-core';
import { freeze } from '../../support/browser/browser.js';
import type { Network } from './network.js';
import { setHidden, useScreen, type Input, type Screen } from './screen.js';

const lookEveryMs = 250;
/** A look that takes longer shows that the browser waits for the CPU. */
const calmLookMs = 100;
/** Ends a wait during which the platform never answers. */
const waitMsMax = 120_000;

/** A navigation fails if the page leaves by itself at that moment, or the phone is offline. The screen then shows what has happened. */
const attempt = (action: Promise<unknown>): Promise<unknown> => action.catch(() => {});

/** A browser with one tab in front, and at most one behind it. */
export class Phone {
  isOnline = true;
  private readonly sessions = new WeakMap<Page, CDPSession>();
  private behind: { page: Page; show: () => Promise<void> } | null = null;

  constructor(
    private readonly context: BrowserContext,
    public page: Page,
    readonly network: Network,
  ) {}

  async look(): Promise<Screen> {
    for (let failures = 0; ; failures++) {
      try {
        return (await this.use(null))!;
      } catch (error) {
        // The tab is between two pages.
        if (failures === 20) throw error;
        await sleep(lookEveryMs);
      }
    }
  }

  /** @returns the screen before the input; null if the control is gone or covered */
  give(input: Input): Promise<Screen | null> {
    return this.use(input).catch(() => null);
  }

  /**
   * Looks until `found` returns something. The time counts from the last failed request. It stands still while the page waits for the
   * platform, and runs more slowly while the browser waits for the CPU.
   */
  async within<T>(ms: number, found: (screen: Screen) => T | Promise<T>): Promise<T | null> {
    const untilMs = performance.now() + waitMsMax;
    for (let waitedMs = 0; performance.now() < untilMs;) {
      const { failedAtMs } = this.network;
      const askedAtMs = performance.now();
      const screen = await this.look();
      const slowness = Math.min(4, Math.max(1, (performance.now() - askedAtMs) / calmLookMs));
      const result = await found(screen);
      if (result) return result;
      if (waitedMs >= ms) break;
      await sleep(lookEveryMs);
      if (failedAtMs !== this.network.failedAtMs) waitedMs = 0;
      else if (!this.network.isBusy) waitedMs += lookEveryMs / slowness;
    }
    return null;
  }

  async open(url: string): Promise<void> {
    await attempt(this.page.goto(url));
  }

  async reload(): Promise<void> {
    await attempt(this.page.reload());
  }

  /** From the first page, the buyer comes forward again. */
  async goBack(): Promise<void> {
    await attempt(this.page.goBack());
    if (this.page.url() === 'about:blank') await attempt(this.page.goForward());
  }

  async setOnline(isOnline: boolean): Promise<void> {
    this.isOnline = isOnline;
    await this.context.setOffline(!isOnline);
    if (!isOnline) this.network.cutConnections();
  }

  /** @returns shows the tab again */
  async hide(freezes: boolean): Promise<() => Promise<void>> {
    const { page } = this;
    await attempt(page.evaluate(setHidden, true));
    const wake = freezes ? await freeze(page) : null;
    return async () => {
      await wake?.();
      await attempt(page.evaluate(setHidden, false));
    };
  }

  async openTab(url: string, freezesOld: boolean): Promise<void> {
    await this.behind?.page.close();
    this.behind = { page: this.page, show: await this.hide(freezesOld) };
    this.page = await this.context.newPage();
    await this.open(url);
  }

  /** @returns false if there is no other tab */
  async switchTab(freezesOld: boolean): Promise<boolean> {
    const { behind } = this;
    if (!behind) return false;
    this.behind = { page: this.page, show: await this.hide(freezesOld) };
    this.page = behind.page;
    await behind.show();
    return true;
  }

  /** Not `page.evaluate`, which compiles the function for each call, and copies its result member by member. */
  private async use(input: Input | null): Promise<Screen | null> {
    const session = this.sessions.get(this.page) ?? (await this.context.newCDPSession(this.page));
    this.sessions.set(this.page, session);
    const expression = `JSON.stringify((globalThis.useScreen ??= ${String(useScreen)})(${JSON.stringify(input)}))`;
    const { result, exceptionDetails } = await session.send('Runtime.evaluate', {
      expression,
      userGesture: input !== null,
    });
    if (exceptionDetails) throw new Error(result.description);
    return JSON.parse(result.value) as Screen | null;
  }
}
