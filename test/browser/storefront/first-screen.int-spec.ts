import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Locator, Page } from 'playwright-core';
import { accessibilityErrors, isSeen } from '../../support/browser/browser.js';
import { eventually } from '../../support/eventually.js';
import { takePicture, withPicturesOnFailure } from '../../support/browser/picture.js';
import { gatewayUrl, german, looks, SceneTabs, type FakeGateway, type Look } from '../scene-tabs.js';
import { fake } from './fake.js';
import { fakeRaffle, raffleScene } from './raffle-scenes.js';
import { realShop } from './real-shop.js';
import { inLine, scene, scenes, type Scene } from './scenes.js';

/** What Safari leaves of the screen of an iPhone 14. */
const viewport = { width: 390, height: 664 };
const languages = { en: looks[0], zh: looks[2], de: german };
const guest = <Made extends Scene>(made: Made): Made =>
  realShop(Object.assign(made, { account: null, reminder: 'none' }));

/** Only a buyer who is logged in has a place in the line. */
const phases: Record<string, () => FakeGateway> = {
  before: () => fake(guest(scenes['before']!())),
  line: () => fake(realShop(scene({}, inLine('S1-Ember-42')))),
  open: () => fake(guest(scene())),
  raffle: () => fakeRaffle(guest(raffleScene('OPEN', null))),
};

let tabs: SceneTabs;
beforeAll(async () => {
  tabs = await SceneTabs.start();
});
afterAll(() => tabs?.close());

async function open(gateway: FakeGateway, look: Look = looks[0]): Promise<Page> {
  const page = await tabs.open(gateway, '/#/sale/S1', { ...look, viewport });
  await page.locator('.main').waitFor();
  return page;
}
const radio = (page: Page, name: string) => page.getByRole('radio', { name, exact: true });
const styleOf = (of: Locator, property: string): Promise<string> =>
  of.evaluate((element, name) => (globalThis as any).getComputedStyle(element).getPropertyValue(name), property);

describe("a real shop's first screen on a phone", () => {
  const cases = Object.keys(phases).flatMap((phase) =>
    Object.entries(languages).map(([language, look]) => [phase, language, look] as const),
  );
  it.each(cases)('has picture, name, price, clock, sizes and button: %s, %s', (phase, language, look) =>
    withPicturesOnFailure(`first-${phase}-${language}`, tabs.pages, async () => {
      const page = await open(phases[phase]!(), { ...look, colorScheme: language === 'zh' ? 'dark' : 'light' });
      if (phase === 'line') await page.locator('.line').waitFor();
      const lastSize = '.option:not(.swatches) label:last-child';
      const parts = ['.stage img', '.item h2', '.price', '.swatches label', lastSize, '.main'];
      parts.push(phase === 'line' ? '.news' : '.countdown');
      const hidden: string[] = [];
      for (const part of parts) if (!(await isSeen(page.locator(part).first()))) hidden.push(part);
      await takePicture(page, `first-${phase}-${language}`);
      expect(hidden).toEqual([]);
      expect((await page.locator('.stage').boundingBox())!.height).toBeGreaterThan(250);
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(viewport.width);
      // One language in each scheme.
      if (language !== 'en') expect(await accessibilityErrors(page)).toEqual([]);
    }),
  );

  it('has no size until the buyer picks one, and opens the login only at the press', async () => {
    const made = guest(scene());
    made.login = { kind: 'name' };
    const page = await open(fake(made));
    expect(await page.locator('input').count()).toBe(await page.getByRole('radio').count());
    expect(await page.locator('input:checked').first().getAttribute('aria-label')).toBe('Ember');
    expect(await page.locator('input:checked').count()).toBe(1);
    expect(await page.locator('.item-text').innerText()).toMatch(
      /€79\.00\s+−38%\s+RRP €129\.00\s+incl\. VAT · plus shipping/,
    );
    expect(await page.getByRole('link', { name: 'Size guide' }).getAttribute('href')).toBe(made.sale.sizeGuideUrl);
    await page.locator('.main').click();
    expect(await page.getByRole('alert').textContent()).toBe('Select Size');
    await takePicture(page, 'first-no-size');
    await page.keyboard.press('Space');
    await page.getByRole('button', { name: 'Buy Trail Runner (Ember, 38)' }).click();
    await page.getByRole('dialog').getByLabel('Your name').fill('Ann');
    await page.keyboard.press('Enter');
    await page.getByText('You got it!').waitFor();
    expect(made.reservations.map(({ items }) => items)).toEqual([[{ itemId: 'S1-Ember-38', quantity: 1 }]]);
  });

  it('keeps a request through a second tap and a look at another size, and changes it only at a press', async () => {
    const made = realShop(scenes['waiting']!());
    const page = await open(fake(made));
    await radio(page, '41').check();
    await page.locator('.main').dblclick();
    await radio(page, 'Ocean').check();
    await radio(page, '43').check();
    await page.getByText('1 × Trail Runner (Ember, 41)').waitFor();
    expect(await isSeen(page.getByText('in the queue for Ember, 41.'))).toBe(true);
    await page.getByRole('button', { name: 'Change to Ocean, 43' }).click();
    await page.getByText('1 × Trail Runner (Ocean, 43)').waitFor();
    expect(await page.locator('.chosen li').count()).toBe(1);
    expect(await page.locator('.sale').getByText('this page').allTextContents()).toEqual([
      expect.stringContaining('You can close this page'),
    ]);
    await takePicture(page, 'first-asked');
    expect(await accessibilityErrors(page)).toEqual([]);
  });

  it("has the shop's colour, lightened in dark mode, and its font, corners and icon", async () => {
    const made = guest(scene());
    made.sale.shop = { name: 'Nordlicht', accentColor: '#12304f', font: 'serif', corners: 'square' };
    const page = await open(fake(made));
    const colours = () =>
      Promise.all([
        styleOf(page.locator('.price strong'), 'color'),
        ...['.discount', '.band', '.main'].map((part) => styleOf(page.locator(part), 'background-color')),
      ]);
    expect(await colours()).toEqual(Array(4).fill('rgb(18, 48, 79)'));
    expect(await styleOf(page.locator('.main'), 'border-radius')).toBe('0px');
    for (const part of ['.brand', '.main'])
      expect(await styleOf(page.locator(part), 'font-family')).toContain('Georgia');
    const icon = async (): Promise<string> => (await page.locator('link[rel=icon]').getAttribute('href'))!;
    expect(decodeURIComponent(await icon())).toMatch(/fill="#12304f".*>&#78;</);
    await page.emulateMedia({ colorScheme: 'dark' });
    expect(await colours()).not.toContain('rgb(18, 48, 79)');
    await takePicture(page, 'first-brand-dark');
    expect(await accessibilityErrors(page)).toEqual([]);

    made.sale.shop.faviconUrl = '/pictures/star.svg';
    await page.reload();
    await eventually(async () => expect(await icon()).toBe(`${gatewayUrl}/pictures/star.svg`));
  });
});
