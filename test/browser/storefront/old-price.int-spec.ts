import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { Page } from 'playwright-core';
import { layoutErrors, looks, SceneTabs } from '../scene-tabs.js';
import { fake } from './fake.js';
import { scene, type Scene } from './scenes.js';

const warning = 'The price is higher';
const pounds = (amount: number) => ({ amount, currency: 'GBP' });

let tabs: SceneTabs;
beforeAll(async () => {
  tabs = await SceneTabs.start();
});
afterAll(() => tabs?.close());

/** Opens a sale whose crowd is so large that the page does not poll again, and presses after `meanwhile`. */
async function buyMug(made: Scene, meanwhile = (): void => {}): Promise<Page> {
  made.stock.lookAgainMs = 600_000;
  const page = await tabs.open(fake(made), '/#/sale/S1', looks[0]);
  const button = page.getByRole('button', { name: 'Buy Stoneware mug' });
  await button.waitFor();
  meanwhile();
  await button.click();
  await page.locator('.reservation.ordered').waitFor();
  return page;
}

it('tells a buyer who has pressed an old price that the order costs more', async () => {
  const made = scene();
  const page = await buyMug(made, () => void (made.sale.items[1]!.price = pounds(1_500)));
  expect(await page.locator('.reservation').innerText()).toMatch(new RegExp(String.raw`£15\.00\s+${warning}`));
  expect(await layoutErrors(page, 'old-price')).toEqual([]);
});

it('does not take a shipping fee for a higher price', async () => {
  const made = scene();
  const { reserve } = made;
  made.reserve = (items) => {
    const accepted = reserve(items);
    Object.assign(made.reservations[0]!, {
      amount: pounds(1_650),
      charges: [{ kind: 'shipping', amount: pounds(400) }],
    });
    return accepted;
  };
  const text = await (await buyMug(made)).locator('.reservation').innerText();
  expect(text).toContain('£16.50');
  expect(text).not.toContain(warning);
});
