/**
 * @seconds 20
 */
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { fakeGateway } from '../browser/console/fake-gateway.js';
import { workbook } from '../browser/console/walk/sales-walk.js';
import { looks, SceneTabs } from '../browser/scene-tabs.js';

const products = 5_000;
const rounds = 3;

describe('promise: the console shows a file with as many products as a sale can have', () => {
  let tabs: SceneTabs;
  beforeAll(async () => {
    tabs = await SceneTabs.start();
  });
  afterAll(() => tabs?.close());

  // The browser reads the file, so no platform is needed.
  it('a workbook with 5,000 products becomes their table, and the time for that is printed', async () => {
    const file = { name: 'herbst.xlsx', mimeType: 'application/octet-stream', buffer: workbook(products) };
    const timesMs: number[] = [];
    for (let round = 0; round < rounds; round++) {
      const scene = { roles: ['merchant'], at: '#/sales/new/file', shows: '.sum >> text=products' };
      const page = await tabs.open(fakeGateway(scene), `/console/${scene.at}`, looks[3]);
      await page.locator('.drop').waitFor();
      const startMs = performance.now();
      await page.locator('.drop input').setInputFiles(file);
      await page.getByRole('button', { name: 'Continue' }).click();
      await page.locator(scene.shows).waitFor();
      await page.locator('.products tbody tr').first().waitFor();
      timesMs.push(Math.round(performance.now() - startMs));
      expect(await page.locator(scene.shows).innerText()).toContain('5,000 products, 25,000 units');
    }
    process.stdout.write(`5,000 products were shown after ${timesMs.join(', ')} ms\n`);
  });
});
