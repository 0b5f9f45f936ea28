import { afterAll, beforeEach, describe, expect, it } from '@jest/globals';
import { bearer, startGateway } from '../../testing/gateway-fixture.js';
import { callOperation, type Got } from '../../testing/contract.js';
import { FakeClient } from '../../testing/fake.client.js';

const client = new FakeClient();
const gateway = await startGateway(client);
afterAll(() => gateway.close());
beforeEach(() => {
  client.asked.length = 0;
  client
    .on('get-sale', () => ({ ok: true, value: {} as never }))
    .on('add-audience', ({ accounts }) => ({ ok: true, value: { added: accounts.length, duplicates: 0 } }))
    .on('add-audience-codes', ({ codes }) => ({ ok: true, value: { added: codes.length - 1, duplicates: 1 } }));
});

const send = (operation: string, body: string, type = 'text/csv'): Promise<Got> =>
  callOperation(gateway.app, operation, {
    path: { id: 'Sale000001' },
    body,
    headers: { 'content-type': type, ...bearer('merchant', 'merchant') },
  });

describe('a file with an audience', () => {
  it('may be long, and the response lists its invalid lines', async () => {
    const accounts = Array.from({ length: 25_000 }, (_, n) => `kunde-${n}`);
    const got = await send('importAudience', ['Account;Name', 'Käthe;x', ...accounts].join('\r\n'));
    expect(got.json).toEqual({
      received: 25_001,
      added: 25_000,
      duplicates: 0,
      invalid: 1,
      errors: [
        {
          line: 2,
          message: 'is not a valid account id: use 1 to 255 printable ASCII characters',
          reason: 'account-invalid',
        },
      ],
      ignored: ['Name'],
    });
    expect(client.bodies('add-audience').flatMap((chunk) => chunk.accounts)).toEqual(accounts);
  });

  it('is refused for a sale that the caller may not see, even if the file has only a header', async () => {
    client.on('get-sale', () => ({ ok: false, code: 'NOT_FOUND', detail: 'There is no such sale.' }));
    expect((await send('importAudience', 'account\n')).status).toBe(404);
  });

  it('gets the refusal of promotion if the sale cannot be changed', async () => {
    const refusal = {
      ok: false,
      code: 'INVALID_TRANSITION',
      detail: 'Only a draft.',
      extra: { state: 'OPEN' },
    } as const;
    client.on('add-audience', () => refusal);
    expect((await send('importAudience', 'account\na\n')).json).toMatchObject({ status: 409, state: 'OPEN' });
  });
});

describe('a file with entry codes', () => {
  const stored = [
    { code: 'early-bird', uses: 5 },
    { code: 'first-come', uses: 1 },
  ];

  it.each([
    ['text/csv', 'code,uses\nearly-bird,5\nfirst-come,\nshort,1\nno-uses-left,0\n'],
    [
      'application/x-ndjson',
      '{"code":"early-bird","uses":5}\n{"code":"first-come"}\n{"code":"short"}\n{"code":"no-uses-left","uses":"0"}\n',
    ],
  ])('can set how often each code may be used: %s', async (type, body) => {
    const got = await send('addAudienceCodes', body, type);
    expect(got.json).toMatchObject({ received: 4, added: 1, duplicates: 1, invalid: 2 });
    expect(client.bodies('add-audience-codes').map(({ codes }) => codes)).toEqual([stored]);
  });
});
