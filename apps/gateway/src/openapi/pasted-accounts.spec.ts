import { afterAll, beforeEach, expect, it } from '@jest/globals';
import { callOperation } from '../testing/contract.js';
import { FakeClient } from '../testing/fake.client.js';
import { bearer, startGateway } from '../testing/gateway-fixture.js';
import { compileSchema } from './request-validator.js';

const client = new FakeClient();
const gateway = await startGateway(client);
afterAll(() => gateway.close());
beforeEach(() => {
  client.asked.length = 0;
  client
    .on('get-sale', () => ({ ok: true, value: {} as never }))
    .on('add-audience', ({ accounts }) => ({ ok: true, value: { added: accounts.length, duplicates: 0 } }))
    .on('lift-block', () => ({ ok: true, value: null }));
});

const [ann, bo, cy] = ['ann@a.example', 'bo@b.example', 'cy@c.example'];
const checkOf = (schema: string) => compileSchema({ $ref: `#/components/schemas/${schema}` });
const upload = (body: string) =>
  callOperation(gateway.app, 'importAudience', {
    path: { id: 'Sale000001' },
    body,
    headers: { 'content-type': 'text/csv', ...bearer('merchant', 'merchant') },
  });
const callFor = (operation: string, accountId: string) =>
  callOperation(gateway.app, operation, { path: { accountId }, headers: bearer('operator', 'operator') });

it.each([
  ['ExclusionTarget', 'accountIds'],
  ['AudienceInput', 'accounts'],
  ['AudienceImport', 'accounts'],
])('%s reads address lines, keeps IDs, and names the entry that it cannot read', (schema, field) => {
  const body = { [field]: [`"Müller, Ann" <${ann}>; ${bo}`, 'tenant;7', `exact:<${cy}>`] };
  expect(checkOf(schema)(body)).toEqual([]);
  expect(body[field]).toEqual([ann, bo, 'tenant;7', `<${cy}>`]);
  expect(checkOf(schema)({ [field]: [`Änn <${ann}>; ${bo}`, `Dee Fox; Cy <${cy}>`] })).toMatchObject([
    { path: `/${field}/1`, reason: 'accounts-unreadable' },
  ]);
});

it('the limit of a list counts the accounts in its address lines', () => {
  const line = Array.from({ length: 1_001 }, (_, n) => `n${n}@a.example`).join('; ');
  expect(checkOf('ExclusionTarget')({ accountIds: [line] })).toMatchObject([{ reason: 'list-length' }]);
});

it('a file may have address lines in its cells, also in its last rows', async () => {
  const rows = ['account', 'shop-7', `Dee Fox; Ed <ed@e.example>`, `${ann}; ${bo}`, `Cy\u00A0Müller <${cy}>`];
  expect((await upload(rows.join('\n'))).json).toMatchObject({ received: 5, added: 4, errors: [{ line: 3 }] });
  expect(client.bodies('add-audience').flatMap(({ accounts }) => accounts)).toEqual(['shop-7', ann, bo, cy]);
});

it('an operation on one account reads a name and address, and refuses a list', async () => {
  expect((await callFor('unblockAccount', `Änn Lee <${ann}>`)).status).toBe(204);
  expect((await callFor('unblockAccount', `${ann}; ${bo}`)).json).toMatchObject({
    errors: [{ path: '/path/accountId', reason: 'one-account-needed' }],
  });
  expect(client.bodies('lift-block')).toMatchObject([{ accountId: ann }]);
});

it.each(['erasePerson', 'exportPerson'])('%s never guesses whom an address line means', async (operation) => {
  expect((await callFor(operation, `Bo <${ann}>`)).json).toMatchObject({
    errors: [{ reason: 'exact-account-needed' }],
  });
});
