/**
 * @seconds 150
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { describePurchase } from '@floodgate/client';
import { stateFixtures, type StateFixtures } from '@floodgate/client/testing';
import type { Page } from 'playwright-core';
import { Api } from '../../support/api.js';
import { accessibilityErrors, startBrowser } from '../../support/browser/browser.js';
import { eventually } from '../../support/eventually.js';
import { startPlatform } from '../../support/platform.js';
import { inRepository, Project } from './project.js';

/** A development gateway allows this origin. */
const host = 'localhost:5173';
const next = 'node_modules/next/dist/bin/next';
const fixtures = stateFixtures();

const project = new Project();
const stops: (() => unknown)[] = [];
const errors: Error[] = [];
let page: Page;

beforeAll(() => project.install('examples/nextjs'));
afterEach(async () => {
  while (stops.length > 0) await stops.pop()!();
  expect(errors.splice(0)).toEqual([]);
});
afterAll(() => project.remove());

/** Builds and opens the example, and checks that the build has already rendered the sale. */
async function open(title: string, settings: Record<string, string> = {}): Promise<void> {
  const env = { PATH: process.env['PATH'], NEXT_TELEMETRY_DISABLED: '1', ...settings };
  await project.run(process.execPath, [next, 'build'], env);
  expect(JSON.parse(project.read('.next/prerender-manifest.json')).routes['/']).toMatchObject({
    initialRevalidateSeconds: 60,
  });

  const server = spawn(process.execPath, [next, 'start', '-H', '127.0.0.1', '-p', '0'], { cwd: project.folder, env });
  stops.push(() => server.kill() && once(server, 'exit'));
  let output = '';
  server.stdout.on('data', (chunk: Buffer) => (output += chunk.toString()));
  await eventually(async () => expect(output).toContain('Ready'));
  const browser = await startBrowser({ [host]: /127\.0\.0\.1:\d+/.exec(output)![0] });
  stops.push(() => browser.close());
  page = await browser.newPage({ viewport: { width: 390, height: 844 } });
  page.on('pageerror', (error) => errors.push(error));
  expect(await (await page.goto(`http://${host}`))!.text()).toContain(`<h1>${title}</h1>`);
  // The button is disabled until React has hydrated the page.
  await click('Choose an item');
}

const click = (name: string | RegExp): Promise<void> => page.getByRole('button', { name }).click();
const shows = (name: keyof StateFixtures): Promise<void> =>
  page.getByText(describePurchase(fixtures[name], 'en').sentence).waitFor();
const screenshot = (name: string): Promise<unknown> =>
  page.screenshot({ path: inRepository(`.floodgate/pages/nextjs-${name}.png`), fullPage: true });

async function checkOut(): Promise<void> {
  const address = {
    Name: 'Ann',
    Email: 'ann@example.com',
    Street: 'Weg 1',
    City: 'Berlin',
    Postal: '10115',
    Country: 'DE',
  };
  await click('Save and continue');
  await page.getByRole('alert').filter({ hasText: 'Full name is required.' }).waitFor();
  expect(await page.getByLabel('Full name').getAttribute('aria-invalid')).toBe('true');
  await screenshot('address');
  for (const [label, value] of Object.entries(address)) await page.getByLabel(label).fill(value);
  expect(await accessibilityErrors(page)).toEqual([]);
  await click('Save and continue');
  await click(/^Pay/);
}

describe('promise: a statically rendered Next.js page sells', () => {
  it('in at most 80 lines', () => {
    expect(
      (project.read('app/page.tsx') + project.read('app/drop.tsx')).trimEnd().split('\n').length,
    ).toBeLessThanOrEqual(80);
  });

  it('on the scripted gateway, through a login, the queue, a sold-out size and a price rise', async () => {
    await open('Trail Runner drop');
    await click('Add a crowd');
    await page.getByLabel('Size 42').click();
    await click('Join the queue');
    await page.getByText('120 people are ahead').waitFor();
    await click('Sell out size 42');
    await click('Choose another');
    await page.getByLabel('Size 41').click();
    await click('Update my selection');
    await shows('will-reserve');
    await click('Raise the price');
    await click('Continue at €130');
    await shows('will-reserve');
    await screenshot('queue');
    await click('Win');
    await checkOut();
    await page.waitForURL(/#scripted-payment/);
    await click('Confirm the payment');
    await shows('paid');

    await page.setViewportSize({ width: 2_200, height: 900 });
    await page.goto(`http://${host}/states`);
    for (const [name, state] of Object.entries(fixtures)) {
      const section = page.getByRole('region', { name, exact: true });
      expect(await section.getByRole('status').textContent()).toMatch(/\w/);
      expect(await section.locator('button').count()).toBe(state.action ? 1 : 0);
    }
    await screenshot('states');
  });

  it('on a real gateway, to a guest', async () => {
    const platform = await startPlatform();
    stops.push(() => platform.stop());
    const api = new Api(platform.run);
    const { id } = await api.armedSale([{ title: 'Lamp' }, { title: 'Desk' }], { recipient: 'address' });
    await open('Test sale', { FLOODGATE_URL: api.run.gatewayUrl, FLOODGATE_SALE: id });
    await page.getByLabel('Desk').click();
    await click('Buy now');
    await checkOut();
    await page.waitForURL((url) => url.host !== host);
    await click('Pay');
    await eventually(async () => expect((await api.audit(id)).items).toMatchObject([{ sold: 0 }, { sold: 1 }]));
    await page.getByRole('link', { name: 'Back to the shop' }).click();
    await shows('paid');

    // The build has fixed the sale's ID, so the requests are pointed at one that doesn't exist.
    await page.route(`**/v1/sales/${id}/**`, (route) =>
      route.continue({ url: route.request().url().replace(id, 'nope') }),
    );
    await page.reload();
    await page.getByText('Sale not found').waitFor();
  });
});
