import { setImmediate as nextTurn } from 'node:timers/promises';
import { afterAll, beforeEach, describe, expect, it } from '@jest/globals';
import { Readable } from 'node:stream';
import type { ImportedCode, SaleView } from '@floodgate/contracts';
import type { RequestClient } from '@floodgate/platform';
import { Services } from '../../services.js';
import { bearer, startGateway } from '../../testing/gateway-fixture.js';
import { callOperation, type Given } from '../../testing/contract.js';
import { FakeClient } from '../../testing/fake.client.js';
import { Upload } from '../uploads/upload.js';
import { CodeImport } from './code-import.js';

const client = new FakeClient();
const gateway = await startGateway(client);
afterAll(() => gateway.close());

let pool: Set<ImportedCode>;
beforeEach(() => {
  pool = new Set();
  client.asked.length = 0;
  client.on('import-codes', ({ codes }) => added(codes)).on('get-sale', () => ({ ok: true, value: sale() }));
});

function added(codes: readonly ImportedCode[]): { added: number; duplicates: number } {
  const fresh = new Set(codes.filter((code) => !pool.has(code)));
  for (const code of fresh) pool.add(code);
  return { added: fresh.size, duplicates: codes.length - fresh.size };
}

const sale = (changes: Partial<SaleView> = {}): SaleView =>
  ({
    id: 'Sale000001',
    merchantId: 'merchant',
    state: 'OPEN',
    items: [
      { id: 'Sale000001-1', kind: 'voucher' },
      { id: 'Sale000001-2', kind: 'goods' },
    ],
    ...changes,
  }) as SaleView;

const send = (body: string | Buffer, changes: Partial<Given> = {}, type = 'text/csv') =>
  callOperation(gateway.app, 'importCodes', {
    path: { id: 'Sale000001', itemId: 'Sale000001-1' },
    body,
    ...changes,
    headers: { 'content-type': type, ...bearer('merchant', 'merchant'), ...changes.headers },
  });

describe('an import of codes', () => {
  it('counts the results, and lists invalid lines by number', async () => {
    const lines = ['code', 'a', '', '"b"', 'a', 'x,y', '"open', 'c'.repeat(201), 'd\u0007', ' e ', ''];
    expect((await send(lines.join('\r\n'))).json).toEqual({
      received: 8,
      added: 3,
      duplicates: 1,
      invalid: 4,
      errors: [
        {
          line: 6,
          message: 'has more than one column',
          reason: 'row-unreadable',
          params: { problem: 'has more than one column' },
        },
        {
          line: 7,
          message: 'has a quote that is not closed',
          reason: 'row-unreadable',
          params: { problem: 'has a quote that is not closed' },
        },
        { line: 8, message: 'is not a valid code: use 1 to 200 printable characters', reason: 'code-invalid' },
        { line: 9, message: 'is not a valid code: use 1 to 200 printable characters', reason: 'code-invalid' },
      ],
    });
    expect([...pool]).toEqual(['a', 'b', 'e']);
  });

  it('also accepts NDJSON, one object per line', async () => {
    const lines = [
      '{"code":"a"}',
      '{"code":1}',
      '{"code":"b","more":1}',
      'null',
      '{"code":"b"',
      '["c"]',
      '{"code":"é"}',
    ];
    const got = await send(lines.join('\n'), {}, 'application/x-ndjson');
    expect(got.json).toMatchObject({ received: 7, added: 3, invalid: 4, ignored: ['more'] });
    expect(got.json.errors.map(({ line }: { line: number }) => line)).toEqual([2, 4, 5, 6]);
  });

  it('keeps PINs with their codes', async () => {
    const file = 'code;Gift card PIN;value\n6035710000000001;0815;10\n6035710000000002;;10\n';
    expect((await send(file)).json).toMatchObject({
      added: 1,
      invalid: 1,
      errors: [{ line: 3, message: 'the pin is missing' }],
      ignored: ['value'],
    });
    expect([...pool].at(-1)).toEqual({ code: '6035710000000001', pin: '0815' });
    expect((await send('code\na', { query: '?pin=pin' })).json.detail).toContain('the columns `code` and `pin`');
  });

  it.each([
    [
      'text/csv',
      'code;id;sent;secret;value\nW-1;7001;ja;K7PM;1000\nsent;code;id;secret;value\nnein;W-2;7002;9HTA;2500',
    ],
    ['application/x-ndjson', '{"code":"W-3","sent":true,"secret":"K7PM"}\n{"code":"W-4","sent":false,"secret":"9HTA"}'],
  ])('warns about ignored columns with mixed flags or unique codes: %s', async (type, file) => {
    expect((await send(file, {}, type)).json.warningReasons).toEqual([
      { reason: 'flag-column-ignored', params: { column: 'sent' } },
      { reason: 'code-column-ignored', params: { column: 'secret' } },
    ]);
  });

  it.each([
    ['code,status', 'Redeemed', 'unused'],
    ['code,note', 'used', 'Can be used online'],
    ['code,expires', '2020-01-31', '2999-01-31'],
    ['code,expires', '43861', '73050'],
    ['code,valid_until', '43861.5', 'never'],
    ['code,有效期', '20200131', '20991231'],
    ['code,redeemed by', 'ann@a.example', '-'],
    ['code,times redeemed', '2', '0'],
  ])('skips a code that the file marks as unusable: %s with %s, but not %s', async (header, unusable, usable) => {
    expect((await send(`${header}\nA-1,${unusable}\nA-2,${usable}`)).json.errors).toMatchObject([
      { line: 2, reason: 'row-marked-unusable', params: { column: header.slice('code,'.length) } },
    ]);
    expect([...pool]).toEqual(['A-2']);
  });

  it.each([
    ['status', 'consumed', 'active'],
    ['status', 'utilisé', ''],
    ['状态', '2', '未使用'],
    ['status', '\uFFFD\uFFFD', 'active'],
    ['is_active', 'nee', 'yes'],
    ['active', '', 'x'],
  ])('skips a code whose status is unknown: %s with %s, but not %j', async (column, unknown, usable) => {
    expect((await send(`code,${column}\nA-1,${unknown}\nA-2,${usable}`)).json.errors).toMatchObject([
      { line: 2, reason: 'row-status-unknown', params: { column } },
    ]);
    expect([...pool]).toEqual(['A-2']);
  });

  it('keeps a code whose columns only describe the offer', async () => {
    await send('code,max redemptions,valid from,sold by\nA-1,1,2999-01-31,Acme');
    await send('code,valid in,balance,ship to,status changed\nA-2,Germany,50.00,40210,2020-01-31');
    await send('code,balance\nA-3,');
    expect([...pool]).toEqual(['A-1', 'A-2', 'A-3']);
  });

  it('asks for the column if several may have the codes', async () => {
    const file = 'Code,Voucher Code,Value\nGIFT10,AAAA-0001,10\nGIFT10,AAAA-0002,10\n';
    expect((await send(file)).json).toMatchObject({
      status: 400,
      detail: expect.stringContaining('`Code` and `Voucher Code`: name the right one with the option `column`'),
    });
    expect(pool.size).toBe(0);
    expect((await send(file, { query: '?column=Voucher%20Code' })).json).toMatchObject({ added: 2 });
    expect([...pool]).toEqual(['AAAA-0001', 'AAAA-0002']);
  });

  it('never quotes a line, and lists at most a hundred errors', async () => {
    const got = await send(['code', ...Array.from({ length: 150 }, (_, n) => `SECRET-${n},SECRET`)].join('\n'));
    expect(got.json).toMatchObject({ received: 150, invalid: 150 });
    expect(got.json.errors).toHaveLength(100);
    expect(got.text).not.toContain('SECRET');
  });

  it.each([
    ['csv of another kind', 'name\na'],
    ['an empty file', ''],
    ['no header', 'a\nb'],
  ])('refuses %s', async (_, body) => {
    expect((await send(body)).json).toMatchObject({ status: 400, code: 'INVALID_REQUEST' });
    expect(client.count('import-codes')).toBe(0);
  });

  it.each([
    ['application/json', '{"code":"a"}'],
    ['text/plain', 'code\na'],
    ['text/csv; charset=no-such', 'code\na'],
    ['', ''],
  ])('with the content type "%s" is refused with 415', async (type, body) => {
    expect((await send(body, {}, type)).json).toMatchObject({ status: 415, code: 'UNSUPPORTED_MEDIA_TYPE' });
  });

  it('is refused for sales of other merchants, even with a staff role, for goods, and for withdrawn sales', async () => {
    client.on('get-sale', () => ({ ok: false, code: 'NOT_FOUND', detail: 'none' }));
    expect((await send('code\na')).status).toBe(404);
    client.on('get-sale', () => ({ ok: true, value: sale({ merchantId: 'another' }) }));
    expect((await send('code\na', { headers: bearer('merchant', 'merchant', 'operator') })).status).toBe(404);
    client.on('get-sale', () => ({ ok: true, value: sale() }));
    expect((await send('code\na', { path: { id: 'Sale000001', itemId: 'Sale000001-9' } })).status).toBe(404);
    expect((await send('code\na', { path: { id: 'Sale000001', itemId: 'Sale000001-2' } })).json.code).toBe(
      'INVALID_REQUEST',
    );
    for (const [state, status] of [
      ['DRAFT', 200],
      ['ENDED', 200],
      ['WITHDRAWN', 400],
      ['REJECTED', 200],
    ] as const) {
      client.on('get-sale', () => ({ ok: true, value: sale({ state }) }));
      expect([state, (await send('code\na')).status]).toEqual([state, status]);
    }
    expect(pool.size).toBe(1);
  });

  it('sends the merchant to the order service, and lists the items that already have the repeated codes', async () => {
    const place = { saleId: 'Sale000000', itemId: 'Sale000000-1', skuId: null };
    client.on('import-codes', ({ codes }) => ({
      added: codes.length - 2,
      duplicates: 2,
      places: [{ ...place, codes: 2, first: 1 }],
    }));
    const codes = Array.from({ length: 2_000 }, (_, n) => `code-${n}`);
    expect((await send(['code', '', ...codes].join('\n'))).json).toMatchObject({
      duplicates: 4,
      places: [{ ...place, codes: 4, line: 4 }],
    });
    expect(client.bodies('import-codes')[0]).toMatchObject({ merchantId: 'merchant', saleId: 'Sale000001' });
  });

  it('accepts CSV, but other operations still refuse it', async () => {
    const got = await callOperation(gateway.app, 'createReservation', {
      path: { saleId: 'x' },
      body: 'code\na',
      headers: { 'content-type': 'text/csv', ...bearer('b', 'buyer') },
    });
    expect(got.json.code).toBe('UNSUPPORTED_MEDIA_TYPE');
  });
});

describe('a long import', () => {
  const target = { actor: { accountId: 'merchant', roles: ['merchant'] }, saleId: 's', itemId: 's-1' };
  const importing = () =>
    new Upload(new CodeImport(new Services(client as unknown as RequestClient), target, {}, [1, 1]), {
      type: 'text/csv',
      encoding: 'utf-8',
    });

  it('sends at most two chunks of a thousand codes at a time, and reads the file no faster than they are stored', async () => {
    const waiting: (() => void)[] = [];
    client.on(
      'import-codes',
      ({ codes }) =>
        new Promise((resolve) => {
          waiting.push(() => resolve(added(codes)));
        }),
    );
    let read = 0;
    async function* lines(): AsyncGenerator<Buffer> {
      yield Buffer.from('code\n');
      for (let n = 0; n < 10_000; n++, read++) yield Buffer.from(`code-${n}\n`);
    }
    const done = importing().run(lines());
    let most = 0;
    while (pool.size < 10_000) {
      await nextTurn();
      most = Math.max(most, waiting.length);
      if (most === 2) expect(read - pool.size).toBeLessThanOrEqual(3_000);
      if (waiting.length === 2 || read === 10_000) waiting.shift()?.();
    }
    expect(await done).toMatchObject({ ok: true, value: { received: 10_000, added: 10_000 } });
    expect(most).toBe(2);
  });

  it('sends a chunk without a response again, with the same number', async () => {
    client.fail('import-codes', 'TIMEOUT');
    expect(await importing().run(Readable.from([Buffer.from('code\na')]))).toMatchObject({
      ok: false,
      code: 'UNAVAILABLE',
    });
    expect(new Set(client.bodies('import-codes').map(({ importId, chunk }) => `${importId} ${chunk}`)).size).toBe(1);
    expect(client.count('import-codes')).toBe(3);
  });
});
