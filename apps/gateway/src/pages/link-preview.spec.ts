import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { rehearsalId, type SaleDocument } from '@floodgate/contracts';
import { PlatformClock } from '../sale-cache/platform-clock.js';
import { FakeClient } from '../testing/fake.client.js';
import { aSale, hour, startBuyersGateway, testConfig, type Gateway } from '../testing/gateway-fixture.js';
import { withPreview } from './link-preview.js';

const html = '<!doctype html><title>Sales</title><script src="./assets/main.js"></script><script></script>';
const client = new FakeClient();
let folder: string;
let gateway: Gateway;

beforeAll(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'pages-'));
  writeFileSync(path.join(folder, 'index.html'), html);
  const config = testConfig({ STOREFRONT_DIR: folder, PUBLIC_URL: 'https://shop.example' });
  gateway = await startBuyersGateway(client, config);
});
afterAll(async () => {
  await gateway.close();
  rmSync(folder, { recursive: true });
});

const get = (url: string, headers: Record<string, string> = {}) => gateway.app.inject({ url, headers });
function shared(sale: SaleDocument, headers?: Record<string, string>) {
  gateway.catalogue.approved(sale);
  return get(`/sale/${sale.saleId}`, headers);
}
const propertiesOf = (page: string) =>
  Object.fromEntries([...page.matchAll(/property="og:(\w+)" content="([^"]*)"/g)].map(([, ...pair]) => pair));
const previewOf = (changes: Partial<SaleDocument>) => propertiesOf(withPreview(html, aSale(changes), undefined));

describe('the address of a sale', () => {
  it('has the storefront with a preview, whose addresses do not follow the header Host', async () => {
    const sale = aSale({ saleId: 'shoes', title: 'Shoes', description: 'Light\n and fast', imageUrls: ['/a.webp'] });
    const { body } = await shared(sale, { host: 'other.example', 'x-forwarded-host': 'other.example' });
    expect(propertiesOf(body)).toEqual({
      type: 'website',
      title: 'Shoes',
      description: 'Light and fast',
      url: 'https://shop.example/sale/shoes',
      image: 'https://shop.example/a.webp',
    });
    expect(body).toContain('<title>Shoes</title>');
    expect(body).toContain('<script src="/assets/main.js">');
  });

  it('is cached and protected like `/`, and follows a change of the sale', async () => {
    const sale = aSale({ saleId: 'changing' });
    const { headers } = await shared(sale);
    const home = await get('/');
    for (const name of ['cache-control', 'content-security-policy', 'content-type', 'vary'])
      expect(headers[name]).toBe(home.headers[name]);
    expect((await shared(sale, { 'if-none-match': String(headers.etag) })).statusCode).toBe(304);
    const changed = await shared({ ...sale, version: sale.version + 1, title: 'New' }, { 'accept-encoding': 'br' });
    expect(brotliDecompressSync(changed.rawPayload).toString()).toContain('<title>New</title>');
  });

  it('has the stock, which is valid for 15 s and never beyond the opening', async () => {
    const nowMs = Date.now();
    const clock = jest.spyOn(gateway.app.get(PlatformClock), 'nowMs').mockReturnValue(nowMs);
    const validMs: (number | null)[] = [];
    for (const leftMs of [hour / 2, 2_000, 0]) {
      const { body } = await shared(aSale({ saleId: `in${leftMs}`, state: 'APPROVED', opensAtMs: nowMs + leftMs }));
      const found = /stock" data-until="(\d+)">[^<]*"remaining"/.exec(body);
      validMs.push(found && Number(found[1]) - nowMs);
    }
    clock.mockRestore();
    expect(validMs).toEqual([15_000, 2_000, null]);
  });

  it.each(['/', '/?utm_source=letter', '.'])('may end with %s', async (tail) => {
    gateway.catalogue.approved(aSale({ saleId: 'lamps', title: 'Lamps' }));
    const { statusCode, body } = await get(`/sale/lamps${tail}`);
    expect([statusCode, propertiesOf(body)['title']]).toEqual([200, 'Lamps']);
  });

  it("keeps a merchant's text as text", async () => {
    const { body } = await shared(aSale({ saleId: 'marks', title: '"></title><b>$& $`' }));
    const text = '&quot;&gt;&lt;/title&gt;&lt;b&gt;$&amp; $`';
    expect(body).toContain(`<title>${text}</title>`);
    expect(propertiesOf(body)['title']).toBe(text);
  });

  it('reveals nothing of a sale with an audience or of a rehearsal, and asks no service about an unknown id', async () => {
    const shown = ({ statusCode, body, headers }: Awaited<ReturnType<typeof get>>) => [statusCode, body, headers.etag];
    const responses = [
      await shared(aSale({ saleId: 'staff', audience: { byCode: false } })),
      await shared(aSale({ saleId: rehearsalId('staff') })),
      await get('/sale/unknown'),
    ];
    for (const response of responses) expect(shown(response)).toEqual(shown(await get('/')));
    expect(client.bodies('get-sale')).toEqual([]);
  });
});

describe('a preview', () => {
  it('has only addresses that are absolute, if PUBLIC_URL is not set', () => {
    expect(Object.keys(previewOf({ imageUrls: ['/a.webp'] }))).toEqual(['type', 'title', 'description']);
    expect(previewOf({ imageUrls: ['https://cdn.example/a.webp'] })['image']).toBe('https://cdn.example/a.webp');
  });

  it('shows an uploaded picture as a small JPEG', () => {
    const url = `/pictures/${'a'.repeat(64)}.avif`;
    const page = withPreview(html, aSale({ imageUrls: [url] }), 'https://shop.example');
    expect(propertiesOf(page)['image']).toBe(`https://shop.example${url}/share.jpg`);
  });

  it('describes a sale without a description by its products', () => {
    const shoe = { ...aSale().items[0]!, product: 'Runner', description: 'Light' };
    const socks = { ...aSale().items[0]!, title: 'Socks' };
    expect(previewOf({ items: [shoe, shoe] })['description']).toBe('Light');
    expect(previewOf({ items: [shoe, shoe, socks] })['description']).toBe('Runner, Socks');
  });

  it('shortens a long description between two characters', () => {
    expect(previewOf({ description: '👟'.repeat(201) })['description']).toBe(`${'👟'.repeat(199)}…`);
  });
});
