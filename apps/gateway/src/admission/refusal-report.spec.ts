import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { operations } from '../openapi/openapi-document.js';
import { callOperation } from '../testing/contract.js';
import { bearer, startGateway, type Gateway } from '../testing/gateway-fixture.js';
import { FakeClient } from '../testing/fake.client.js';
import { RefusalReport } from './refusal-report.js';

const adminOperations = [...operations.values()]
  .filter(({ path }) => path.startsWith('/v1/admin/'))
  .map(({ id }) => id);

describe('forbidden attempts at admin operations', () => {
  let client: FakeClient;
  let gateway: Gateway;
  let report: RefusalReport;
  beforeAll(async () => {
    client = new FakeClient().on('report-refusals', () => ({ noted: true }));
    gateway = await startGateway(client);
    report = gateway.app.get(RefusalReport, { strict: false });
  });
  afterAll(() => gateway.close());
  const reported = () => client.bodies('report-refusals').flatMap(({ forbidden }) => forbidden);
  const reportedOf = (...accounts: string[]) => reported().filter(({ accountId }) => accounts.includes(accountId));

  it.each(adminOperations)('%s is reported with account, operation and path', async (id) => {
    const got = await gateway.app.inject({
      method: operations.get(id)!.method,
      url: `${operations.get(id)!.path.replaceAll(/\{\w+\}/g, 'x')}?secret=1`,
      headers: bearer('curious', 'buyer'),
    });
    expect([got.statusCode, got.json().code]).toEqual([403, 'FORBIDDEN']);
    await report.send();
    expect(reported().filter(({ operation }) => operation === id)).toEqual([
      expect.objectContaining({
        accountId: 'curious',
        operation: id,
        path: operations.get(id)!.path.replaceAll(/\{\w+\}/g, 'x'),
        count: 1,
      }),
    ]);
  });

  it('attempts that promotion forbids are reported too, other refusals are not', async () => {
    client.on('move-sale', () => ({ ok: false, code: 'FORBIDDEN', detail: 'own sale' }));
    await callOperation(gateway.app, 'approveSale', { path: { id: 'x' }, headers: bearer('both', 'approver') });
    client.on('move-sale', () => ({ ok: false, code: 'NOT_FOUND', detail: 'none' }));
    await callOperation(gateway.app, 'approveSale', { path: { id: 'x' }, headers: bearer('third', 'approver') });
    await report.send();
    expect(reportedOf('both', 'third').map(({ accountId }) => accountId)).toEqual(['both']);
  });

  it('are reported together after the first one, so that many attempts cannot fill memory or reports', async () => {
    report.noteForbidden('a', 'pauseSale', '/p', 1);
    await report.send();
    for (let n = 0; n < 50; n++) report.noteForbidden('a', 'pauseSale', '/p', n + 2);
    await report.send();
    expect(reportedOf('a')).toHaveLength(1);
    await report.send(-Infinity);
    expect(reportedOf('a')[1]).toMatchObject({ count: 50, firstMs: 2, lastMs: 51 });
    const before = reported().length;
    for (let n = 0; n < 5_000; n++) report.noteForbidden(`bot-${n}`, 'pauseSale', '/p', n);
    for (let n = 0; n < 20; n++) await report.send();
    expect(reported().length - before).toBeLessThan(1_010);
    expect(reported().find(({ accountId }) => accountId === 'several')?.count).toBeGreaterThan(3_000);
    expect(Math.max(...client.bodies('report-refusals').map(({ forbidden }) => forbidden.length))).toBeLessThanOrEqual(
      100,
    );
  });
});
