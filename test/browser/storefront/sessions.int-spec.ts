import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { eventually } from '../../support/eventually.js';
import { gatewayUrl, layoutErrors, looks, SceneTabs } from '../scene-tabs.js';
import { fake, shopUrl, tokenOf } from './fake.js';
import { reservation, scenes, type Scene } from './scenes.js';

let tabs: SceneTabs;
beforeAll(async () => {
  tabs = await SceneTabs.start();
});
afterAll(() => tabs?.close());

/** Makes the scene's sale the second of four sessions. */
function inChannel(made: Scene = scenes['session']!()): Scene {
  const { sale, sales } = scenes['session']!();
  Object.assign(made.sale, { activityId: sale.activityId, activityTitle: sale.activityTitle });
  return Object.assign(made, { sales });
}

/** Ends the session `S1` and opens `S2`, and has the page look again. */
async function changeSession(page: Page, { sales }: Scene): Promise<void> {
  await page.locator('.session[aria-current]').waitFor();
  sales[1]!.state = 'ENDED';
  sales[2]!.state = 'OPEN';
  for (const one of sales) one.linkedSaleId = 'S2';
  await page.evaluate(`document.dispatchEvent(new Event('visibilitychange'))`);
}

const shownSale = (page: Page) => page.locator('floodgate-sale:not([data-away-from])').getAttribute('sale');
const expectShown = (page: Page, saleId: string) => eventually(async () => expect(await shownSale(page)).toBe(saleId));

async function expectLinkOnly(page: Page, saleId: string): Promise<void> {
  await page.locator('.next-session').waitFor();
  // Longer than the page waits between two attempts to move.
  await page.waitForTimeout(1_200);
  expect(await shownSale(page)).toBe(saleId);
}

describe('the storefront', () => {
  const open = (made: Scene, saleId = 'S1') => tabs.open(fake(made), `/#/sale/${saleId}`, looks[0]);

  it('moves on to the next session, but lets the buyer go back to one that is over', async () => {
    const made = inChannel();
    const page = await open(made);
    await changeSession(page, made);
    await expectShown(page, 'S2');
    await page.locator('.session[href$=S1]').click();
    await expectLinkOnly(page, 'S1');
  });

  it('keeps a buyer whose queue position can still win, until they follow the link', async () => {
    const made = inChannel(scenes['waiting']!());
    const page = await open(made);
    await page.getByRole('button', { name: 'Join the queue: Glass star' }).click();
    await page.locator('[data-state=will-reserve]').waitFor();
    // Only the entry holds the page that follows, and no recent tap.
    await page.reload();
    await page.locator('[data-state=will-reserve]').waitFor();
    await changeSession(page, made);
    await expectLinkOnly(page, 'S1');
    await page.locator('.next-session').click();
    await expectShown(page, 'S2');
  });

  it('does not move a hidden page until it is shown', async () => {
    const made = inChannel();
    const page = await open(made);
    await page.locator('.session[aria-current]').waitFor();
    // The page is hidden from the moment that it learns of the change.
    await page.evaluate(`document.addEventListener('visibilitychange', () =>
      Object.defineProperty(document, 'hidden', { value: true, configurable: true }), { once: true })`);
    await changeSession(page, made);
    await expectLinkOnly(page, 'S1');
    await page.evaluate('delete document.hidden');
    await expectShown(page, 'S2');
  });

  it('keeps a buyer who has typed into a form', async () => {
    const made = inChannel();
    made.sale.acceptsCodes = true;
    const page = await open(made);
    await page.locator('form.code input').fill('HALF-TYP');
    await page.locator('form.code input').blur();
    await changeSession(page, made);
    await expectLinkOnly(page, 'S1');
  });
});

describe('<floodgate-sale activity>', () => {
  async function open(made: Scene, query = ''): Promise<Page> {
    const shop = `<!doctype html><html lang="en"><title>Shop</title>
      <script type="module" src="${gatewayUrl}/floodgate-sale.js"></script>
      <main><floodgate-sale activity="A1" token-url="/token"></floodgate-sale></main>`;
    const gateway = fake(made, shop);
    const answer: typeof gateway.answer = (route) =>
      route.request().url() === `${shopUrl}/token`
        ? route.fulfill({ json: { token: tokenOf('Ann'), expiresInSeconds: 600 } })
        : gateway.answer(route);
    const page = await tabs.open({ ...gateway, answer }, '/blank', looks[0]);
    await page.goto(`${shopUrl}/${query}`);
    return page;
  }

  it("shows the current session and moves on, without changing the shop's URL", async () => {
    const made = inChannel();
    const page = await open(made);
    await expectShown(page, 'S1');
    await page.locator('[data-state=open]').waitFor();
    await changeSession(page, made);
    await expectShown(page, 'S2');
    await page.locator('.session').first().click();
    await expectLinkOnly(page, 'S0');
    expect(page.url()).toBe(`${shopUrl}/`);
    expect(await layoutErrors(page, 'embedded-activity')).toEqual([]);
  });

  it('shows the session of the order that a buyer has come back for', async () => {
    await expectLinkOnly(await open(inChannel(), '?floodgate-order=S0.204-881-537'), 'S0');
  });

  it('keeps a buyer with an unpaid order, even across a reload', async () => {
    const made = inChannel();
    made.reservations.push(reservation('ORDERED'));
    const page = await open(made);
    await page.locator('[data-state=to-pay]').waitFor();
    await changeSession(page, made);
    await expectLinkOnly(page, 'S1');
    await page.reload();
    await expectLinkOnly(page, 'S1');
  });
});
