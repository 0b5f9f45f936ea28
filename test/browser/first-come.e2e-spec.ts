import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser } from 'playwright-core';
import { Api } from '../support/api.js';
import { startBrowser } from '../support/browser/browser.js';
import { takePicture } from '../support/browser/picture.js';
import { buttonOf, logIn, shows } from '../support/browser/storefront.js';
import { inTime } from '../support/in-time.js';
import { sharedPlatform, type Platform } from '../support/platform.js';

const device = { viewport: { width: 390, height: 664 } };

describe('promise: in a first-come sale, a tap is one request and gets its answer at once', () => {
  let platform: Platform;
  let api: Api;
  let browser: Browser;
  beforeAll(async () => {
    [platform, browser] = await Promise.all([sharedPlatform(), startBrowser()]);
    api = new Api(platform.run);
  });
  afterAll(async () => {
    await browser?.close();
    await platform?.stop();
  });

  /** A buyer who watches the countdown. `tap` returns the requests, other than reads, that led to the expected text. */
  async function arrive(saleId: string) {
    const page = await (await logIn(browser, api.buyer(), { device })).newPage();
    const hasToken = page.waitForResponse((one) => one.url().includes('/entry-token') && one.ok(), { timeout: 60_000 });
    await Promise.all([page.goto(`${platform.run.gatewayUrl}/#/sale/${saleId}`), hasToken]);
    await page.getByRole('button', { name: 'Not open yet', disabled: true }).waitFor();
    const tap = async (expected: string | RegExp): Promise<string[]> => {
      const writes: string[] = [];
      page.on('response', (response) => {
        const request = response.request();
        const name = new URL(request.url()).pathname.split('/').at(-1);
        if (request.method() !== 'GET') writes.push(`${request.method()} ${name} ${response.status()}`);
      });
      await buttonOf(page, 'Buy Lamp').click();
      await shows(page, expected);
      return writes;
    };
    return { page, tap };
  }

  it('two buyers wait through the countdown: the first gets the only unit, and the second reads that it is sold out', async () => {
    const { sale, winner, loser } = await inTime(async (byMs) => {
      for (const context of browser.contexts()) await context.close();
      const terms = {
        firstCome: true,
        paymentWindowSeconds: 300,
        challenge: 'proof-of-work',
        opensAt: new Date(byMs).toISOString(),
      };
      const armed = await api.armedSale([{ title: 'Lamp', quota: 1 }], terms);
      const [first, second] = await Promise.all([arrive(armed.id), arrive(armed.id)]);
      return { sale: armed, winner: first, loser: second };
    }, 12_000);
    const body = { items: [{ itemId: sale.items[0]!.id, quantity: 1 }] };
    const stranger = await api.call('PUT', `/v1/sales/${sale.id}/queue-entry`, { token: api.buyer().token, body });
    expect(stranger.status).toBe(405);
    await takePicture(winner.page, 'first-come-real-before');
    for (const { page } of [winner, loser]) await buttonOf(page, 'Buy Lamp').waitFor({ timeout: 60_000 });
    await takePicture(winner.page, 'first-come-real-open');

    // The second page must not learn of the sell-out before its tap, as in a rush.
    const stock = await (await fetch(`${platform.run.gatewayUrl}/v1/sales/${sale.id}/stock`)).json();
    await loser.page.route('**/stock*', (route) => route.fulfill({ json: stock }));
    expect(await winner.tap('You got it!')).toEqual(['POST reservations 202']);
    expect(await loser.tap(/^Sold out\. Unpaid items/)).toEqual(['POST reservations 409']);
    expect(await loser.page.locator('.main').getAttribute('aria-disabled')).toBe('true');
    await takePicture(loser.page, 'first-come-real-refused');

    await loser.page.unrouteAll();
    await shows(loser.page, 'go back on sale here');
    await loser.page.getByRole('button', { name: 'Sold out', disabled: true }).waitFor();
  });
});
