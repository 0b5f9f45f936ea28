import type { Browser, Page, Route } from 'playwright-core';
import { accessibilityErrors, startBrowser } from '../support/browser/browser.js';
import { takePicture } from '../support/browser/picture.js';
import { eventually } from '../support/eventually.js';

/** Pages of `localhost` may use web cryptography and locks, as pages with https may. */
export const gatewayUrl = 'http://localhost:8080';
const blankUrl = `${gatewayUrl}/blank`;

const phone = { width: 390, height: 844 };
const desktop = { width: 1280, height: 900 };
/** Scenes take turns with these. */
export const looks = [
  { locale: 'en-GB', colorScheme: 'light', viewport: phone },
  { locale: 'zh-CN', colorScheme: 'dark', viewport: desktop },
  { locale: 'zh-CN', colorScheme: 'light', viewport: phone },
  { locale: 'en-GB', colorScheme: 'dark', viewport: desktop },
] as const;
export const german = { locale: 'de-DE', colorScheme: 'light', viewport: phone } as const;
/** Its address forms begin with Germany. */
export const inBerlin = { ...looks[0], timezoneId: 'Europe/Berlin' } as const;
export interface Look {
  /** Default: that of the machine. */
  readonly timezoneId?: string;
  readonly locale: string;
  readonly colorScheme: 'light' | 'dark';
  readonly viewport: { readonly width: number; readonly height: number };
}

/** A gateway that exists only in the test, and what it has left in the browser's storage. */
export interface FakeGateway {
  readonly stored: Readonly<Record<string, string>>;
  readonly answer: (route: Route) => Promise<void>;
}

/**
 * Shows one scene after the other without a platform. All scenes of a language use the same tab, because a new tab is a new process that
 * compiles all scripts again.
 */
export class SceneTabs {
  /** The errors that the current scene has thrown or logged. */
  errors: string[] = [];
  private readonly tabs = new Map<string, Page>();
  private current: { page: Page; gateway: FakeGateway } | null = null;

  private constructor(private readonly browser: Browser) {}

  static async start(): Promise<SceneTabs> {
    return new SceneTabs(await startBrowser());
  }

  /** The page of the current scene, if there is one. */
  readonly pages = (): Page[] => (this.current ? [this.current.page] : []);

  /** Ends the current scene, and opens a new one. @param place such as `/#/orders` */
  async open(gateway: FakeGateway, place: string, { locale, timezoneId, colorScheme, viewport }: Look): Promise<Page> {
    // Leave the page first. Playwright hands a request that is under way when its route is removed to the context's route twice.
    if (this.current) await leave(this.current.page);
    await this.current?.page.unrouteAll({ behavior: 'ignoreErrors' });
    const key = `${locale} ${timezoneId}`;
    const page = this.tabs.get(key) ?? (await this.newTab(locale, timezoneId));
    this.tabs.set(key, page);
    await page.evaluate((stored) => {
      for (const storage of [localStorage, sessionStorage]) storage.clear();
      Object.assign(localStorage, stored);
    }, gateway.stored);
    await Promise.all([
      page.emulateMedia({ colorScheme, media: 'screen' }),
      page.setViewportSize(viewport),
      page.mouse.move(0, 0),
    ]);
    this.current = { page, gateway };
    this.errors = [];
    await page.goto(gatewayUrl + place);
    return page;
  }

  close(): Promise<void> {
    return this.browser.close();
  }

  private async newTab(locale: string, timezoneId: string | undefined): Promise<Page> {
    const context = await this.browser.newContext({
      locale,
      ...(timezoneId && { timezoneId }),
      reducedMotion: 'reduce',
    });
    await context.route('**/*', (route) =>
      route.request().url() === blankUrl || !this.current
        ? route.fulfill({ contentType: 'text/html', body: '<link rel="icon" href="data:,">' })
        : this.current.gateway.answer(route),
    );
    const page = await context.newPage();
    page.on('console', (message) => message.type() === 'error' && this.errors.push(message.text()));
    page.on('pageerror', (error) => this.errors.push(String(error)));
    await page.goto(blankUrl);
    return page;
  }
}

/** Stops the page, and then opens the blank one. Some pages redirect by themselves, and that would race with this navigation. */
async function leave(page: Page): Promise<void> {
  // The script fails if the page has just left. Then it stops the next one.
  await eventually(() => page.evaluate('navigation.onnavigate = (event) => event.preventDefault(), stop()'));
  await page.goto(blankUrl);
}

/**
 * What axe finds wrong on a page, and whether the page is too wide for a phone or a desktop.
 * @param name of its pictures
 * @param alsoCheck finds more faults, at both widths
 */
export async function layoutErrors(
  page: Page,
  name: string,
  alsoCheck?: (page: Page) => Promise<string[]>,
): Promise<string[]> {
  const errors = await accessibilityErrors(page);
  for (const viewport of [phone, desktop]) {
    await page.setViewportSize(viewport);
    const width = await page.evaluate(() => (globalThis as any).document.documentElement.scrollWidth);
    if (width !== viewport.width) errors.push(`the page is ${width} pixels wide, not ${viewport.width}`);
    errors.push(...((await alsoCheck?.(page)) ?? []));
    await takePicture(page, `${name}-${viewport.width}`);
  }
  return errors;
}
