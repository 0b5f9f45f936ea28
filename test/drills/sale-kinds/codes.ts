import { beforeAll, expect, it } from '@jest/globals';
import { CodeDrill } from '../../../tools/commands/src/codes/drill.js';
import { Api, expectStatus, type ApiResponse } from '../../support/api.js';
import { placesWith } from '../../support/inspection/leaks.js';
import type { Platform } from '../../support/platform.js';

export function codeImportTests(platformOf: () => Platform): void {
  let platform: Platform;
  let api: Api;
  beforeAll(() => {
    platform = platformOf();
    api = new Api(platform.run);
  });

  const codes = (count: number, name: string) => Array.from({ length: count }, (_, index) => `CODE-${name}-${index}`);

  const importCodes = (sale: { id: string; items: { id: string }[] }, body: string): Promise<ApiResponse> =>
    api.call('POST', `/v1/admin/sales/${sale.id}/items/${sale.items[0]!.id}/codes`, {
      token: api.as('m-test', 'merchant'),
      body,
      headers: { 'content-type': 'text/csv' },
    });

  const draft = async (quota: number) =>
    expectStatus<any>(
      201,
      await api.admin(
        'merchant',
        'POST',
        '/sales',
        api.saleInput([{ kind: 'voucher', quota }], { paymentWindowSeconds: 3_600 }),
      ),
    );

  async function residentBytes(service: string): Promise<number> {
    const { internalUrl } = platform.run.services.find(({ name }) => name === service)!;
    const text = await (await fetch(`${internalUrl}/metrics`)).text();
    return Number(/^process_resident_memory_bytes\S* (\S+)$/m.exec(text)![1]);
  }

  it('imports 100,000 codes with little memory, and none of them again when the file is repeated', async () => {
    const sale = await draft(10);
    const file = ['code', ...codes(100_000, 'many'), 'two,columns', ''].join('\n');
    // A first import warms up both processes, so that the memory measured below is only for the large file.
    expectStatus(200, await importCodes(sale, ['code', ...codes(20_000, 'warm')].join('\n')));
    const before = await Promise.all(['gateway', 'order'].map(residentBytes));
    expect(expectStatus(200, await importCodes(sale, file))).toMatchObject({
      received: 100_001,
      added: 100_000,
      duplicates: 0,
      invalid: 1,
      errors: [{ line: 100_002, message: 'has more than one column', reason: 'row-unreadable' }],
    });
    const after = await Promise.all(['gateway', 'order'].map(residentBytes));
    after.forEach((bytes, index) => expect(bytes - before[index]!).toBeLessThan(150 * 2 ** 20));
    expect(expectStatus(200, await importCodes(sale, file))).toMatchObject({
      received: 100_001,
      added: 0,
      duplicates: 100_000,
    });
    expect(
      expectStatus(200, await api.admin('merchant', 'GET', `/sales/${sale.id}/items/${sale.items[0].id}/code-pool`)),
    ).toMatchObject({ total: 120_000, free: 120_000 });
  }, 600_000);
}

export function codeIssueTests(platformOf: () => Platform): void {
  it('150 paid orders, Redis emptied half-way: each code is issued once', async () => {
    const platform = platformOf();
    const result = await new CodeDrill(platform.run, () => undefined).play({
      orders: 150,
      wipeRedis: true,
      prefix: 'CANARY',
    });
    expect(result).toMatchObject({
      fulfilled: 150,
      twice: 0,
      invented: 0,
      payments: { captured: 150, refunded: 0 },
      verdict: 'clean',
      findings: [],
    });
    expect(await new Api(platform.run).audit(result.saleId)).toMatchObject({
      items: [{ quota: 150, sold: 150, burned: 0, held: 0, available: 0, redisAvailable: 0 }],
    });
    expect(await placesWith(platform, 'CANARY')).toEqual([]);
  }, 600_000);
}
