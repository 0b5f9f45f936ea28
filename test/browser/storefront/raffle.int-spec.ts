import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { drawnRaffle, randomnessOf } from '../../../libs/client/src/testing/raffle-sample.js';
import { eventually } from '../../support/eventually.js';
import { gatewayUrl, layoutErrors, looks, SceneTabs, type Look } from '../scene-tabs.js';
import { fakeRaffle, inMinutes, ownItem, raffleScene, type RaffleScene } from './raffle-scenes.js';
import { reservation } from './scenes.js';

describe("a raffle's page", () => {
  let tabs: SceneTabs;
  beforeAll(async () => {
    tabs = await SceneTabs.start();
  });
  afterAll(() => tabs?.close());

  const open = (made: RaffleScene, look: Look = looks[0], place = '/#/sale/S1'): Promise<Page> =>
    tabs.open(fakeRaffle(made), place, look);
  const press = (page: Page, name: string) => page.getByRole('button', { name }).first().press('Enter');
  const says = (page: Page, text: string, place = '.entry') =>
    eventually(async () => expect((await page.locator(place).allTextContents()).join()).toContain(text));
  /** Makes the page read everything again at once, as if the buyer came back to its tab. */
  const wake = (page: Page) =>
    page.evaluate(() => (globalThis as any).document.dispatchEvent(new Event('visibilitychange')));

  it('takes an entry after the login, changes it, saves its receipt, and takes it back', async () => {
    const made = Object.assign(raffleScene('OPEN', null), { account: null });
    const page = await open(made);
    await page.getByLabel('42', { exact: true }).check();
    await press(page, 'Enter raffle');
    // The link of a login mail opens a new tab.
    await page.evaluate(() => sessionStorage.clear());
    await page.reload();
    await page.getByRole('dialog').getByLabel('Your name').fill('Ann');
    await page.keyboard.press('Enter');
    await says(page, "You're in the raffle");
    expect(made.entry?.itemId).toBe('S1-Ember-42');
    await page.getByLabel('Ocean', { exact: true }).check();
    await press(page, 'Switch to this item');
    await says(page, 'Runner One (Ocean, 42)');
    expect(await layoutErrors(page, 'raffle-entered')).toEqual([]);

    const [file] = await Promise.all([page.waitForEvent('download'), press(page, 'Save receipt')]);
    expect(JSON.parse(readFileSync(await file.path(), 'utf8'))).toMatchObject({ itemId: ownItem, receipt: 'signed' });
    await press(page, 'Withdraw entry');
    await says(page, 'Entry withdrawn');
    made.refusal = { code: 'LIMIT_REACHED', scope: 'ip', limit: 3 };
    await press(page, 'Enter raffle');
    await says(page, 'limit of 3 entries', '.buy');
    made.refusal = { code: 'NOT_ELIGIBLE' };
    await press(page, 'Enter raffle');
    await says(page, 'Members only', '.buy');
    expect(await page.getByText('invitation').count()).toBe(0);
    expect(made.entry).toBeNull();
    expect(made.asked.filter((path) => /entry-token|\/line|cryptography/.test(path))).toEqual([]);
  });

  it('offers no entry for a size without units, and tells a buyer who has one', async () => {
    const made = raffleScene('OPEN', {});
    made.raffle.items[0]!.units = 0;
    const page = await open(made);
    await says(page, "This item isn't available in the raffle");
    expect(await layoutErrors(page, 'raffle-no-units')).toEqual([]);
    await press(page, 'Withdraw entry');
    await says(page, 'Entry withdrawn');
    expect(await page.locator('.buy button').getAttribute('aria-disabled')).toBe('true');
  });

  it('follows an entry from the closing to its order, and never says "sold out"', async () => {
    const made = raffleScene('CLOSED', {});
    const page = await open(made);
    const become = (next: RaffleScene) => (Object.assign(made, next), wake(page));
    await says(page, 'Waiting for the draw');
    expect(await page.getByText(made.raffle.digest!).isVisible()).toBe(true);
    await press(page, 'Withdraw entry');
    await says(page, "you can't enter again");
    await press(page, 'Keep my entry');
    expect(made.entry?.state).toBe('ENTERED');

    const granting = raffleScene('DRAWN', { number: 300, ahead: 99 });
    Object.assign(granting.raffle.items[0]!, { unpaid: 200, paid: 0, lastNumber: 200 });
    await become(granting);
    await says(page, 'The draw is complete');
    await become(raffleScene('DRAWN', {}));
    await says(page, '40 items are still unpaid');
    expect(await page.locator('.out:has(:checked), .stock .bar, .buy').count()).toBe(0);

    const order = reservation('ORDERED', { items: [{ itemId: ownItem, quantity: 1 }], payBy: inMinutes(350) });
    await become({ ...raffleScene('DRAWN', { state: 'WON', reservationId: order.id }), reservations: [order] });
    await says(page, "We're holding it until");
    await says(page, 'Pay £', '.reservation');
    expect(await layoutErrors(page, 'raffle-won')).toEqual([]);
  });

  it("checks the result and drand's signature in a shop's page without https", async () => {
    const shop = 'http://shop.test/';
    const body = `<!doctype html><html lang="en"><meta name="viewport" content="width=device-width"><title>Shop</title><main>
<script type="module" src="${gatewayUrl}/floodgate-sale.js"></script><floodgate-sale sale="S1"></floodgate-sale></main>`;
    const made = raffleScene('DRAWN', {});
    // The sample has a real round of 2023.
    made.sale.entriesCloseAt = made.raffle.entriesCloseAt = made.raffle.closedAt!;
    const page = await open(made, looks[0], '/blank');
    await page.route(shop, (route) => route.fulfill({ contentType: 'text/html', body }));
    await page.addInitScript(
      ([origin, login]) => {
        if ((globalThis as any).location.href === origin)
          localStorage.setItem('floodgate login http://localhost:8080', login!);
      },
      [shop, fakeRaffle(made).stored['floodgate login ']],
    );
    await page.goto(shop);
    expect(await page.evaluate(() => typeof crypto.subtle)).toBe('undefined');
    await press(page, 'Check my result');
    await says(page, 'Consistent, but not proven. Your browser also calculated', '.check');
    await says(page, 'number 812, which is position 812 among the entries for your item.', '.check');
    await says(page, 'signed by drand, a public randomness beacon.A full proof also needs:', '.check');
    expect(await layoutErrors(page, 'raffle-checked')).toEqual([]);

    // A real signature, but of round 42.
    const signature =
      '95a9f9f5b231b7714de1553105d8ffdf3dcda24cfdb1e689319bccf79a9c8ce430a91b811fbfaf763900bc998b5d686a';
    Object.assign(made.raffle.beacon!, { signature, randomness: randomnessOf(signature) });
    await press(page, 'Check my result');
    await says(page, 'Verification failed. The random value is from the wrong beacon round', '.check');
  });

  it("calls a round wrong that was known before the end of the entries in the sale's terms", async () => {
    const made = raffleScene('DRAWN', {});
    made.raffle.entriesCloseAt = made.raffle.closedAt!;
    const page = await open(made);
    await press(page, 'Check my result');
    await says(page, 'or was known before entries closed', '.check');
    expect(await layoutErrors(page, 'raffle-wrong')).toEqual([]);
  });

  it('says that a draw had no beacon', async () => {
    const drawn = drawnRaffle({ entries: 9, number: 7, itemId: ownItem, beacon: null });
    const page = await open(raffleScene('OVER', { state: 'LOST' }, drawn));
    await says(page, "You didn't win this time");
    expect(await layoutErrors(page, 'raffle-lost')).toEqual([]);
    expect(await page.locator('.no-beacon').textContent()).toContain("didn't use a public source of randomness");
  });

  it('is a raffle in the list of sales, also without a free unit', async () => {
    const made = raffleScene('OPEN', null);
    const { items: _, ...sale } = made.sale;
    made.sales = [
      { ...sale, state: 'OPEN' },
      { ...sale, id: 'S2', state: 'OPEN', soldOut: true, entriesCloseAt: inMinutes(-5) },
    ];
    const page = await open(made, looks[0], '/#/');
    // The text for screen readers comes before the visible countdown.
    await says(page, 'Entries close in 52 hours', '.sales');
    await says(page, '2 days', '.sales [role=timer] b');
    expect(await page.locator('.sales .chip').allTextContents()).toEqual(['Raffle open', 'Entries closed']);
  });
});
