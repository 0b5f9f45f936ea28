import { setTimeout as wait } from 'node:timers/promises';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { Pool } from 'undici';
import { Api } from '../../support/api.js';
import { startBrowser } from '../../support/browser/browser.js';
import { startNginx, type Nginx } from '../../support/servers/nginx.js';
import type { Platform } from '../../support/platform.js';

/** Enough that one more request of each would exceed the limit, also if the cache refreshes its addresses for a minute. */
const people = 1_000;
const seconds = 5;
const connections = 64;
const opensInMs = 600_000;
const installWithinMs = 400_000;

export function cacheTests(started: () => Platform): void {
  let platform: Platform;
  let nginx: Nginx;
  beforeAll(async () => {
    platform = started();
    nginx = await startNginx(platform.run.gatewayUrl);
  }, installWithinMs);
  afterAll(() => nginx?.stop());

  /** Returns the paths that a browser requests when it opens the page. */
  async function requestsOf(place: string): Promise<string[]> {
    const browser = await startBrowser();
    try {
      const page = await browser.newPage({ locale: 'en-GB' });
      const paths: string[] = [];
      page.on('request', (request) => paths.push(new URL(request.url()).pathname));
      await page.goto(`${nginx.url}/${place}`);
      await page.getByRole('button', { name: 'Join the queue' }).waitFor();
      await page.waitForLoadState('networkidle');
      return paths;
    } finally {
      await browser.close();
    }
  }

  it(`${people} people open the page, and each of them causes at most two requests to the gateway`, async () => {
    const sale = await new Api(platform.run).armedSale([{ quota: 10 }], {
      opensAt: new Date(Date.now() + opensInMs).toISOString(),
      closesAt: new Date(Date.now() + 2 * opensInMs).toISOString(),
    });
    const paths = await requestsOf(`sale/${sale.id}`);
    expect(paths.length).toBeGreaterThan(5);
    const before = nginx.counts();
    const pool = new Pool(nginx.url, { connections });
    const startedAtMs = performance.now();
    let next = 0;
    /** Requests the page for one person after another: spread evenly over some seconds, or as fast as this machine can. */
    const visit = async (): Promise<void> => {
      for (let person = next++; person < people; person = next++) {
        const waitMs = startedAtMs + (person / people) * seconds * 1_000 - performance.now();
        if (waitMs > 0) await wait(waitMs);
        for (const path of paths) {
          const { statusCode, body } = await pool.request({
            method: 'GET',
            path,
            headers: { 'accept-encoding': 'gzip, br' },
          });
          await body.dump();
          if (statusCode !== 200) throw new Error(`${path}: ${statusCode}`);
        }
      }
    };
    await Promise.all(Array.from({ length: connections }, visit));
    await pool.close();
    const after = nginx.counts();
    const causedBy = (words: string[]): number =>
      words.reduce((sum, word) => sum + (after[word] ?? 0) - (before[word] ?? 0), 0);
    expect(causedBy(['HIT', 'MISS', '-'])).toBe(people * paths.length);
    // The cache itself refreshes each address, at most once a second.
    const ownRequests = (paths.length * (performance.now() - startedAtMs)) / 1_000;
    expect(causedBy(['MISS', '-'])).toBeLessThanOrEqual(2 * people + ownRequests);
  });
}
