import { expect } from '@jest/globals';
import type { Stage } from './stage.js';

/** Long, because the machine may be busy. */
const patience = { timeout: 60_000 };

/** A merchant ships the paid orders with a courier's file, and refunds one of them first. Needs at least two. */
export async function ordersWalk(stage: Stage): Promise<void> {
  const [refunded, ...shipped] = stage.paid.map(({ orderId }) => orderId);
  const page = await stage.as('merchant', `#/sales/${stage.sale.id}/orders`);
  await page
    .locator('.list tbody tr')
    .nth(stage.paid.length - 1)
    .waitFor(patience);
  await stage.picture(page, 'orders');

  // By keyboard: the order opens beside the list, and the dialog asks for money and units.
  await stage.as('merchant', `#/sales/${stage.sale.id}/orders/${refunded}`);
  await page.locator('.order .story li').first().waitFor(patience);
  await page.keyboard.press('r');
  await page.locator('dialog input[name=reason]').fill('The buyer called');
  await stage.picture(page, 'orders-refund');
  await page.keyboard.press('Enter');
  await page.locator('.order .chip:is(.refunding, .refunded)').waitFor(patience);

  await page.keyboard.press('Escape');
  await page.getByRole('link', { name: 'Import tracking' }).click();
  const rows = [refunded, ...shipped].map((id, at) => `${id};0034043416109400000${at}`);
  await page.locator('input[type=file]').setInputFiles({
    name: 'courier.csv',
    mimeType: 'text/csv',
    buffer: Buffer.from(['Referenz;Sendungsnummer', ...rows].join('\r\n')),
  });
  await page.locator('.outcome button.primary').click(patience);
  await page.locator('.undo-bar').waitFor(patience);
  expect(await page.locator('.results .moved').count()).toBe(shipped.length);
  expect(await page.locator('.results .refused').count()).toBe(1);
  await stage.picture(page, 'orders-shipped');
}
