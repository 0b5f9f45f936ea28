import { mkdirSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser } from 'playwright-core';
import { floodgateDir } from '../../../tools/local-platform/src/supervisor/clone-platform.js';
import { accessibilityFaults, startBrowser } from '../../support/browser.js';
import { consoleUrl, pretendGateway } from './pretended-gateway.js';
import type { Scene, Scenes } from './scene.js';

const phone = { width: 390, height: 844 };
const desktop = { width: 1280, height: 900 };
const looks = {
  '390-en': { locale: 'en-GB', colorScheme: 'light', viewport: phone },
  '1280-zh': { locale: 'zh-CN', colorScheme: 'light', viewport: desktop },
  '390-zh': { locale: 'zh-CN', colorScheme: 'dark', viewport: phone },
  '1280-en': { locale: 'en-GB', colorScheme: 'dark', viewport: desktop },
} as const;
type Look = keyof typeof looks;

const turns: Look[][] = [
  ['390-en', '1280-zh'],
  ['390-zh', '1280-en'],
];

/** The area whose scenes to open; absent: all. */
const only = process.env['CONSOLE'];
const names = readdirSync(path.join(import.meta.dirname, 'scenes')).map((file) => file.replace('.scenes.ts', ''));
const areas = await Promise.all(
  names
    .filter((name) => !only || name === only)
    .map(async (name) => [name, ((await import(`./scenes/${name}.scenes.ts`)) as { scenes: Scenes }).scenes] as const),
);
const all = areas.flatMap(([area, scenes]) =>
  Object.entries(scenes).map(
    ([name, scene], index) => [`${area}-${name}`, scene, turns[index % turns.length]!] as const,
  ),
);

describe('the pages of the console', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await startBrowser();
    mkdirSync(path.join(floodgateDir(), 'pages'), { recursive: true });
  });
  afterAll(() => browser?.close());

  // Each picture is also written to `.floodgate/pages`, so that people can look at it.
  it.each(all)(
    'fit a phone and a desktop, in both languages, and axe finds nothing: %s',
    async (name, scene, wanted) => {
      const faults = wanted.map((look, index) => open(name, scene, look, index === name.length % wanted.length));
      expect((await Promise.all(faults)).flat()).toEqual([]);
    },
  );

  /** Opens a scene, and returns what is wrong with it. @param withAxe slow, so the looks take turns */
  async function open(name: string, scene: Scene, look: Look, withAxe: boolean): Promise<string[]> {
    const context = await browser.newContext({ ...looks[look], reducedMotion: 'reduce' });
    const faults: string[] = [];
    const note = (text: string): void => {
      if (!scene.expectedErrors?.test(text)) faults.push(text);
    };
    await pretendGateway(context, scene);
    const page = await context.newPage();
    page.on('console', (message) => message.type() === 'error' && note(message.text()));
    page.on('pageerror', (error) => note(String(error)));
    await page.goto(consoleUrl + scene.at);
    await page.locator('h1').first().waitFor();
    await scene.act?.(page);
    await page.locator(scene.shows).first().waitFor({ timeout: 10_000 });
    await page.screenshot({ path: path.join(floodgateDir(), 'pages', `console-${name}-${look}.png`), fullPage: true });
    if (withAxe) faults.push(...(await accessibilityFaults(page)));
    const width = await page.evaluate(() => (globalThis as any).document.documentElement.scrollWidth);
    if (width !== looks[look].viewport.width) faults.push(`the page is ${width} pixels wide`);
    await context.close();
    return faults;
  }
});
