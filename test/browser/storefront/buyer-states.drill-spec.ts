/**
 * @seconds 300
 */
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import sharp from 'sharp';
import { floodgateDir } from '../../../tools/local-platform/src/supervisor/clone-platform.js';
import { accessibilityErrors } from '../../support/browser/browser.js';
import { german, looks, SceneTabs } from '../scene-tabs.js';
import { buyerStates, openState, type StateName } from './buyer-states.js';
import { dropScenes } from './drop-scenes.js';
import { fake } from './fake.js';

const names = Object.keys(buyerStates) as StateName[];
const screens = [
  { width: 390, height: 664 },
  { width: 1280, height: 800 },
] as const;

let tabs: SceneTabs;
beforeAll(async () => {
  tabs = await SceneTabs.start();
});
afterAll(() => tabs?.close());

/** Writes pictures of one size side by side into `.floodgate/pages`, each below the name of its state. */
async function writeSheet(file: string, pictures: Map<string, Buffer>): Promise<void> {
  const background = '#dedad4';
  const labelled = [...pictures].map(([name, picture]) => {
    const label = `<svg width="300" height="40"><text y="28" font-size="22" font-family="monospace">${name}</text></svg>`;
    return sharp(picture)
      .extend({ top: 48, left: 12, right: 12, bottom: 12, background })
      .composite([{ input: Buffer.from(label), top: 4, left: 12 }])
      .toBuffer();
  });
  const folder = path.join(floodgateDir(), 'pages');
  mkdirSync(folder, { recursive: true });
  await sharp(await Promise.all(labelled), { join: { across: 5, background } }).toFile(path.join(folder, file));
}

/** Checks the page on each screen, and adds its pictures to the sheets. */
async function firstScreenErrors(page: Page, name: string, sheets: Map<string, Buffer>[]): Promise<string[]> {
  const errors: string[] = [];
  for (const [at, screen] of screens.entries()) {
    await page.setViewportSize(screen);
    errors.push(...(await accessibilityErrors(page)));
    sheets[at]!.set(name, await page.screenshot());
    if ((await page.evaluate('document.documentElement.scrollWidth')) !== screen.width) errors.push('too wide');
    const actions = await page.locator('.primary:visible').allInnerTexts();
    if (actions.length > 1) errors.push(`several main actions: ${actions.join(', ')}`);
    const sentence = page.locator('.state-card h2, .price-change h2, .order-state h3:visible, .band').first();
    for (const part of [sentence, ...(await page.locator('.primary:visible').all())]) {
      const { y, height } = (await part.boundingBox())!;
      if (y < 0 || y + height > screen.height) errors.push(`not on the first screen: ${await part.innerText()}`);
    }
  }
  return errors;
}

describe.each([looks[0], german, { ...looks[2], colorScheme: 'dark' } as const])(
  "each state of a buyer's page in $locale",
  (look) => {
    const sheets = screens.map(() => new Map<string, Buffer>());
    afterAll(async () => {
      for (const [at, sheet] of sheets.entries())
        if (sheet.size > 1) await writeSheet(`states-${look.locale}-${screens[at]!.width}.webp`, sheet);
    });

    it.each(names)('has at most one main action, on the first screen, and axe finds nothing: %s', async (name) => {
      const { page } = await openState(tabs, name, { ...look, viewport: screens[0] });
      expect(await firstScreenErrors(page, name, sheets)).toEqual([]);
      expect(await page.locator('.sale').getAttribute('data-state')).toBe(name);
    });

    it.each(Object.entries(dropScenes))('and so does a drop with twelve sizes: %s', async (name, made) => {
      const page = await tabs.open(fake(made()), '/#/sale/S1', { ...look, viewport: screens[0] });
      await page
        .locator(name === 'guest' || name === 'after-draw' ? '.outlook' : '.band:has(.news:not(:empty)) .outlook')
        .waitFor();
      expect(await firstScreenErrors(page, `drop: ${name}`, sheets)).toEqual([]);
    });
  },
);
