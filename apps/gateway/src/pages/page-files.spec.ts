import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { brotliCompressSync, brotliDecompressSync, gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { startGateway, testConfig, type Gateway } from '../testing/gateway-fixture.js';

const script = 'export const word = "flood";';
const files = {
  'index.html': '<!doctype html><script>start()</script>',
  'preview.html': '<!doctype html><title>Preview</title>',
  'floodgate-sale.js': 'import "./assets/sale-1a2b.js";',
};
const consolePage = '<!doctype html><title>Console</title>';
let folder: string;
let gateway: Gateway;

beforeAll(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'pages-'));
  const storefront = path.join(folder, 'storefront');
  mkdirSync(path.join(storefront, 'assets'), { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(storefront, name), text);
  writeFileSync(path.join(storefront, 'assets/sale-1a2b.js'), script);
  writeFileSync(path.join(storefront, 'assets/sale-1a2b.js.br'), brotliCompressSync(script));
  writeFileSync(path.join(storefront, 'secret.txt'), 'not a page');
  const consoleFolder = path.join(folder, 'console');
  mkdirSync(path.join(consoleFolder, 'assets'), { recursive: true });
  writeFileSync(path.join(consoleFolder, 'index.html'), consolePage);
  writeFileSync(path.join(consoleFolder, 'assets/main-3c4d.js'), script);
  const folders = { STOREFRONT_DIR: storefront, CONSOLE_DIR: consoleFolder };
  gateway = await startGateway(undefined, testConfig({ ...folders, CORS_ORIGINS: 'https://shop.example' }));
});
afterAll(async () => {
  await gateway.close();
  rmSync(folder, { recursive: true });
});

const get = (url: string, headers: Record<string, string> = {}) => gateway.app.inject({ url, headers });

describe('the files of storefront and console', () => {
  it('are sent compressed, if the client accepts that', async () => {
    const read = async (accepted: string) => {
      const { headers, rawPayload } = await get('/assets/sale-1a2b.js', { 'accept-encoding': accepted });
      const coding = headers['content-encoding'];
      const plain =
        coding === 'br' ? brotliDecompressSync(rawPayload) : coding === 'gzip' ? gunzipSync(rawPayload) : rawPayload;
      return [coding, plain.toString()];
    };
    expect(await read('gzip, deflate, br, zstd')).toEqual(['br', script]);
    expect(await read('gzip, br;q=0')).toEqual(['gzip', script]);
    expect(await read('')).toEqual([undefined, script]);
    const withoutBrotli = await get('/console/assets/main-3c4d.js', { 'accept-encoding': 'gzip, br' });
    expect(gunzipSync(withoutBrotli.rawPayload).toString()).toBe(script);
  });

  it('may be cached for ever if their names have a hash, and only shortly otherwise', async () => {
    const cached = async (url: string) => (await get(url)).headers['cache-control'];
    expect(await cached('/assets/sale-1a2b.js')).toBe('public, max-age=31536000, immutable');
    for (const url of ['/', '/floodgate-sale.js']) expect(await cached(url)).toMatch(/^public, max-age=30,/);
    const { headers } = await get('/');
    expect((await get('/', { 'if-none-match': `W/${headers['etag']}` })).statusCode).toBe(304);
  });

  it('include a preview that only the console can frame, and that can send no request', async () => {
    const { body, headers } = await get('/console/preview/');
    expect([body, headers['x-frame-options']]).toEqual([files['preview.html'], 'SAMEORIGIN']);
    expect(headers['content-security-policy']).toMatch(/connect-src 'none'.*frame-ancestors 'self'$/);
    expect((await get('/console/preview/assets/sale-1a2b.js')).body).toBe(script);
    expect((await get('/preview.html')).statusCode).toBe(404);
    for (const url of ['/', '/console/'])
      expect((await get(url)).headers['content-security-policy']).toContain("frame-ancestors 'none'");
  });

  it('include an empty frame for mails, which only the console can use, and which runs no script', async () => {
    const { body, headers } = await get('/console/mail-frame');
    expect([body, headers['x-frame-options']]).toEqual(['<!doctype html>', 'SAMEORIGIN']);
    expect(headers['content-security-policy']).toMatch(/^default-src 'none'(?!.*script-src).*frame-ancestors 'self'$/);
  });

  it("tell the console the buyers' address", async () => {
    const config = testConfig({ CONSOLE_DIR: path.join(folder, 'console'), PUBLIC_URL: 'https://shop.example/' });
    const other = await startGateway(undefined, config);
    const { body } = await other.app.inject({ url: '/console/' });
    await other.close();
    expect(body).toContain('<meta name="floodgate-shop" content="https://shop.example">');
  });

  it('are in a folder of their own for the console, with the same rules', async () => {
    const page = await get('/console/');
    expect([page.statusCode, page.body]).toEqual([200, consolePage]);
    expect(page.headers['content-security-policy']).toContain("style-src 'self'");
    expect((await get('/console/assets/main-3c4d.js')).headers['cache-control']).toContain('immutable');
    const { statusCode, headers } = await get('/console');
    expect([statusCode, headers['location']]).toEqual([308, '/console/']);
  });

  it('answer HEAD with the headers of GET, including `Vary`', async () => {
    for (const url of ['/', '/assets/sale-1a2b.js']) {
      const [head, whole] = await Promise.all(
        (['HEAD', 'GET'] as const).map((method) =>
          gateway.app.inject({ method, url, headers: { 'accept-encoding': 'br' } }),
        ),
      );
      const kept = ['content-length', 'content-type', 'content-encoding', 'etag', 'cache-control', 'vary'];
      expect(kept.map((name) => head!.headers[name])).toEqual(kept.map((name) => whole!.headers[name]));
      expect([head!.body, head!.headers['vary']]).toEqual(['', 'accept-encoding']);
    }
  });

  it("can be loaded by shops' pages of any origin", async () => {
    const { headers } = await get('/floodgate-sale.js', { origin: 'https://unknown.example' });
    expect(headers).toMatchObject({
      'access-control-allow-origin': '*',
      'cross-origin-resource-policy': 'cross-origin',
      'content-type': 'text/javascript; charset=utf-8',
    });
  });

  it('let the browser load scripts only from this gateway', async () => {
    const hash = createHash('sha256').update('start()').digest('base64');
    expect((await get('/')).headers['content-security-policy']).toContain(
      `default-src 'none'; script-src 'self' 'sha256-${hash}'; `,
    );
  });

  it('include the storefront at an unknown address, but only for a browser that opens a page', async () => {
    const browser = { accept: 'text/html,*/*;q=0.8' };
    const home = await get('/');
    const { statusCode, body, headers } = await get('/shoes/red', {
      ...browser,
      'if-none-match': `${home.headers.etag}`,
    });
    expect([statusCode, body, headers['cache-control']]).toEqual([404, home.body, 'private, no-store']);
    expect(headers['content-security-policy']).toBe(home.headers['content-security-policy']);
    const others = await Promise.all([
      get('/shoes/red'),
      gateway.app.inject({ method: 'POST', url: '/shoes/red', headers: browser }),
      ...['/v1/shoes', '/assets/old.js', '/console/shoes'].map((url) => get(url, browser)),
    ]);
    for (const response of others) expect(response.json()).toMatchObject({ status: 404, code: 'NOT_FOUND' });
  });

  it.each(['/secret.txt', '/assets/', '/assets/sale-0000.js', '/index.html', '/..%2fpackage.json'])(
    'do not include %s',
    async (url) => {
      const response = await get(url);
      expect([response.statusCode, response.headers['cache-control']]).toEqual([404, 'private, no-store']);
    },
  );
});
