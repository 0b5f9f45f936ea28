import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { layoutErrors, looks, SceneTabs } from '../scene-tabs.js';
import { fakeRaffle, inMinutes, raffleScene } from './raffle-scenes.js';

describe('an entrant', () => {
  let tabs: SceneTabs;
  beforeAll(async () => {
    tabs = await SceneTabs.start();
  });
  afterAll(() => tabs?.close());

  it("reads on the button of a raffle with pickup what a win means, and that this raffle can't be verified", async () => {
    const made = raffleScene('OPEN', null);
    Object.assign(made.raffle, { format: 2, roundDelaySeconds: 0, round: null });
    const shop = { name: 'Stride', termsUrl: 'https://stride.example/terms' };
    Object.assign(made.sale, { payment: 'at-pickup', collectBy: inMinutes(9 * 24 * 60), shop, shipping: undefined });
    for (const item of made.sale.items) item.deliveryNote = 'Stride, 12 Market Street, Leeds';
    const page = await tabs.open(fakeRaffle(made), '/#/sale/S1', looks[0]);
    expect(await page.locator('.buy button').textContent()).toMatch(
      /^Enter, with obligation to pay if I win If I win, I'll pick it up by .+ and pay £[\d.]+\. Pickup only: Stride, 12 Market/,
    );
    expect(await page.locator('.below > .notice').allTextContents()).toEqual([
      expect.stringMatching(/^Pickup only\. If you win, we'll place your order/),
      expect.stringContaining("can't be verified"),
    ]);
    expect(await layoutErrors(page, 'raffle-pickup')).toEqual([]);
  });

  it('finds the entry among the orders, and follows it to its raffle', async () => {
    const made = raffleScene('OPEN', {});
    made.entries = [made.entry!, { ...made.entry!, saleId: 'S0', state: 'LOST', calledOff: true }];
    const page = await tabs.open(fakeRaffle(made), '/#/orders', looks[0]);
    await page.getByRole('heading', { name: 'Runner One (Ocean, 42)' }).first().waitFor();
    expect(await page.locator('main').textContent()).toMatch(/My entries.*You're in the raffle.*was cancelled/);
    expect(await page.getByText('No orders yet').count()).toBe(0);
    expect(await layoutErrors(page, 'my-entries')).toEqual([]);
    await page.getByRole('link', { name: 'View raffle' }).first().click();
    await page.getByRole('button', { name: 'Withdraw entry' }).waitFor();
  });
});
