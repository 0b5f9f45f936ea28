import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Browser, Page } from 'playwright-core';
import { repositoryRoot } from '../../tools/local-platform/src/config.js';
import { Api, expectStatus } from '../support/api.js';
import { startBrowser } from '../support/browser/browser.js';
import { takePicture, withPicturesOnFailure } from '../support/browser/picture.js';
import { buttonOf, logIn } from '../support/browser/storefront.js';
import { eventually } from '../support/eventually.js';
import { inTime } from '../support/in-time.js';
import { sharedPlatform, type Platform } from '../support/platform.js';

const viewport = { width: 390, height: 664 };
const buyLabels = { 'en-GB': 'Buy', 'zh-CN': '立即抢购' };
const productsBySession = { Morning: ['Mug', 'Candle', 'Lantern', 'Clock', 'Bag'], Afternoon: ['Cushion'] };

describe('promise: an open page follows its channel from one session to the next', () => {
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

  /** Two sessions back to back, the first of which is open. */
  async function publish(changeAtMs: number): Promise<{ activityId: string; saleIds: string[] }> {
    const times = [Date.now(), changeAtMs, changeAtMs + 600_000].map((ms) => new Date(ms).toISOString());
    const saleIds: string[] = [];
    for (const [title, products] of Object.entries(productsBySession)) {
      const items = products.map((name) => ({ title: name, imageUrl: `/pictures/${name.toLowerCase()}.svg` }));
      const [opensAt, closesAt] = times.slice(saleIds.length);
      const input = api.saleInput(items, { title, firstCome: true, opensAt, closesAt });
      saleIds.push(expectStatus(201, await api.admin('merchant', 'POST', '/sales', input)).id);
    }
    const { id } = expectStatus(
      201,
      await api.admin('merchant', 'POST', '/activities', { title: 'Daily deals', saleIds }),
    );
    expectStatus(200, await api.admin('merchant', 'POST', `/activities/${id}/submit`));
    expectStatus(200, await api.admin('approver', 'POST', `/activities/${id}/approve`));
    await eventually(async () =>
      expect((await api.call('GET', `/v1/activities/${id}`)).body.current?.id).toBe(saleIds[0]),
    );
    return { activityId: id, saleIds };
  }

  /** A buyer who opens the channel's link. They pay from outside the page, which would otherwise leave for the provider's. */
  async function arrive(activityId: string, locale: keyof typeof buyLabels) {
    const buyer = api.buyer();
    const page = await (await logIn(browser, buyer, { device: { viewport, locale } })).newPage();
    await page.goto(`${platform.run.gatewayUrl}/#/activity/${activityId}`);
    await page.evaluate('window.wasNeverReloaded = true');
    const reaches = (state: string) => page.locator(`[data-state=${state}]`).waitFor({ timeout: 30_000 });
    const order = async (product: string): Promise<string> => {
      const reserved = page.waitForResponse((one) => one.url().endsWith('/reservations') && one.status() === 202);
      await buttonOf(page, `${buyLabels[locale]} ${product}`).click();
      await reaches('to-pay');
      return (await (await reserved).json()).reservationId;
    };
    const pay = (reservationId: string) => buyer.pay(reservationId).then(() => reaches('paid'));
    return { page, order, pay, picture: (name: string) => takePicture(page, `channel-${locale}-${name}`) };
  }

  /** The example shop's home page, with a stand-in for its server, on a device whose clock is an hour fast. */
  async function openWidget(activityId: string): Promise<{ page: Page; cacheControls: string[] }> {
    const page = await browser.newPage({ viewport });
    await page.addInitScript('{ const { now } = Date; Date.now = () => now() + 3_600_000; }');
    const cacheControls: string[] = [];
    page.on('response', (one) => one.url().includes('/v1/') && cacheControls.push(one.headers()['cache-control']!));
    await page.route('http://shop.localhost/**', (route) => {
      const { pathname } = new URL(route.request().url());
      if (pathname === '/channel') return route.fulfill({ json: { url: platform.run.gatewayUrl, activityId } });
      if (!pathname.includes('.')) return route.fulfill({ json: [] });
      return route.fulfill({ path: path.join(repositoryRoot(), 'examples/own-shop/public', pathname) });
    });
    await page.context().grantPermissions(['local-network-access']);
    await page.goto('http://shop.localhost/index.html');
    await page.locator('#channel li').first().waitFor();
    return { page, cacheControls: [...cacheControls] };
  }

  const pages = (): Page[] => browser.contexts().flatMap((context) => context.pages());

  it(
    'buyers buy in both sessions without a reload, in English and Chinese, and an unpaid order keeps its page',
    () =>
      withPicturesOnFailure('channel', pages, async () => {
        const { saleIds, ann, li, unpaid, widget } = await inTime(async (changeAtMs) => {
          for (const context of browser.contexts()) await context.close();
          const { activityId, saleIds } = await publish(changeAtMs);
          const [ann, li] = await Promise.all([arrive(activityId, 'en-GB'), arrive(activityId, 'zh-CN')]);
          const [, unpaid] = await Promise.all([ann.order('Mug').then(ann.pay), li.order('Mug')]);
          const widget = await openWidget(activityId);
          expect(await widget.page.locator('#channel li').count()).toBe(4);
          expect(await widget.page.getByRole('timer').textContent()).toMatch(/^Ends in 00:(?!00:00)/);
          await Promise.all([
            ann.picture('1-first'),
            li.picture('1-first'),
            takePicture(widget.page, 'channel-widget'),
          ]);
          return { saleIds, ann, li, unpaid, widget };
        }, 20_000);
        expect(widget.cacheControls).toEqual([expect.stringMatching(/max-age=[1-9]/)]);
        const buyInSecond = async ({ page, order, pay, picture }: typeof ann): Promise<void> => {
          await page.waitForURL(`**/sale/${saleIds[1]}`, { timeout: 70_000 });
          await page.locator('[data-state=open]').waitFor();
          await picture('3-moved');
          await pay(await order('Cushion'));
          await picture('4-second');
          expect(await page.evaluate('window.wasNeverReloaded')).toBe(true);
        };

        await buyInSecond(ann);
        await widget.page.getByRole('link', { name: 'Afternoon' }).waitFor();
        await li.page.getByRole('link', { name: '新场次已开抢' }).waitFor();
        expect(li.page.url()).toContain(saleIds[0]);
        await li.picture('2-unpaid');
        await li.pay(unpaid);
        await buyInSecond(li);
      }),
    180_000,
  );
});
