/**
 * @seconds 60
 */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { withPicturesOnFailure } from '../../support/browser/picture.js';
import { layoutErrors, looks, SceneTabs } from '../scene-tabs.js';
import { fake } from './fake.js';
import { scenes } from './scenes.js';

const places: Record<string, string> = { list: '#/', orders: '#/orders', 'no-orders': '#/orders' };

describe('the pages of the storefront', () => {
  let tabs: SceneTabs;
  beforeAll(async () => {
    tabs = await SceneTabs.start();
  });
  afterAll(() => tabs?.close());

  it.each(Object.keys(scenes).map((name, index) => [name, looks[index % looks.length]!] as const))(
    'fit a phone and a desktop, and axe finds nothing: %s',
    (name, look) =>
      withPicturesOnFailure(name, tabs.pages, async () => {
        const page = await tabs.open(fake(scenes[name]!()), `/${places[name] ?? '#/sale/S1'}`, look);
        await page.locator('main h1').waitFor();
        expect(await layoutErrors(page, name)).toEqual([]);
      }),
  );
});
