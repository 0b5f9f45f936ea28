import { readdirSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { withPicturesOnFailure } from '../../support/browser/picture.js';
import { layoutErrors, looks, SceneTabs } from '../scene-tabs.js';
import { fakeGateway } from './fake-gateway.js';
import { brokenPrices, wordingErrors } from './page-words.js';
import type { Scenes } from './scene.js';

/** The area whose scenes to open; absent: all. */
const only = process.env['CONSOLE'];
const names = readdirSync(path.join(import.meta.dirname, 'scenes')).map((file) => file.replace('-scenes.ts', ''));
const areas = await Promise.all(
  names
    .filter((name) => !only || name === only)
    .map(async (name) => [name, ((await import(`./scenes/${name}-scenes.ts`)) as { scenes: Scenes }).scenes] as const),
);
const all = areas.flatMap(([area, scenes]) =>
  Object.entries(scenes).map(
    ([name, scene], index) => [`${area}-${name}`, scene, looks[index % looks.length]!] as const,
  ),
);

describe('the pages of the console', () => {
  let tabs: SceneTabs;
  beforeAll(async () => {
    tabs = await SceneTabs.start();
  });
  afterAll(() => tabs?.close());

  it.each(all)(
    'fit a phone and a desktop, use plain words, log no error, and axe finds nothing: %s',
    (name, scene, look) =>
      withPicturesOnFailure(`console-${name}`, tabs.pages, async () => {
        const gateway = fakeGateway(scene);
        const page = await tabs.open(gateway, `/console/${scene.at}`, look);
        await page.locator('h1').first().waitFor();
        await scene.act?.(page);
        await page.locator(scene.shows).first().waitFor();
        expect(await layoutErrors(page, `console-${name}`, brokenPrices)).toEqual([]);
        // A number that was not rounded.
        expect(await page.locator('body').innerText()).not.toMatch(/\d\.\d{6}/);
        expect(await wordingErrors(page, scene, gateway.sent)).toEqual([]);
        expect(tabs.errors.filter((text) => !scene.expectedErrors?.test(text))).toEqual([]);
      }),
  );
});
