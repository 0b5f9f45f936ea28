import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Health } from '@floodgate/contracts';
import { InternalRoutes, metrics } from '@floodgate/platform';
import { eventually } from '@floodgate/platform/testing';
import { FakeClient } from '../testing/fake.client.js';
import { aSale, bearer, startGateway, testConfig, type Gateway } from '../testing/gateway-fixture.js';

const client = new FakeClient();
const sale = aSale({ merchantId: 'ann', opensAtMs: Date.now() + 3_600_000, closesAtMs: Date.now() + 7_200_000 });
let gateway: Gateway;
let askedBeforeWatching: number;

beforeAll(async () => {
  const { order, notification } = client.health.readings;
  order.responses[0]!.deadLetters = [{ queue: 'order.place-order', count: 2, ageSeconds: 9, saleIds: [sale.saleId] }];
  notification.responses[0]!.email!.outages = [{ stream: 'transactional', seconds: 9 }];
  gateway = await startGateway(client, testConfig({ STAFF_MAIL_LOGIN: 'true', STAFF_OPERATORS: 'olga@shop.example' }));
  gateway.catalogue.approved(sale);
  askedBeforeWatching = client.health.asked;
});
afterAll(() => gateway.close());

const healthOf = async (accountId: string, role: string): Promise<Health> =>
  (await gateway.app.inject({ url: '/v1/admin/health?wait=true', headers: bearer(accountId, role) })).json();

describe('serving the health verdict', () => {
  it('asks the services nothing until someone looks, and then no more for many consoles than for one', async () => {
    const startedAtMs = performance.now();
    await Promise.all(Array.from({ length: 30 }, () => healthOf('olga', 'operator')));
    const readingsMax = 1 + Math.floor((performance.now() - startedAtMs) / 2_000);
    expect(askedBeforeWatching).toBe(0);
    expect(client.health.asked / 5).toBeLessThanOrEqual(readingsMax);
  });

  it('gives operators, the internal port and the metrics the causes', async () => {
    const causes = [{ code: 'email-server-down' }, { code: 'dead-letters', sales: [{ title: sale.title }] }];
    expect(await healthOf('olga', 'operator')).toMatchObject({ state: 'down', causes });
    const internal = gateway.app.get(InternalRoutes, { strict: false }).find('/health', 'GET')!;
    expect(await internal({ authorization: undefined, body: Buffer.alloc(0) })).toMatchObject({
      status: 200,
      body: { causes },
    });
    const text = await metrics.metrics();
    expect(text).toContain('floodgate_health{step="email"} 4');
    expect(text).toContain(
      'floodgate_health_failing{step="email",cause="email-server-down",subject="transactional",runbook="docs/runbooks/email.md#the-email-server-is-down"} 4',
    );
    expect(text).toContain('floodgate_health_stage{stage="rabbitmq"} 3');
    expect(text).toContain(
      'floodgate_health_cause{cause="dead-letters",stage="rabbitmq",subject="order.place-order",runbook="docs/runbooks/messages.md#dead-letters"} 1',
    );
  });

  it('gives merchants only the effect on their own buyers', async () => {
    const effect = (order: string) => ({
      at: expect.any(String),
      state: 'down',
      buyers: { join: 'ok', order, pay: 'ok', email: 'down' },
    });
    expect(await healthOf('ann', 'merchant')).toEqual(effect('degraded'));
    expect(await healthOf('bob', 'merchant')).toEqual(effect('ok'));
    expect(await healthOf('sue', 'support')).toEqual(effect('degraded'));
  });

  it('tells the login page only that logins are down', async () => {
    expect((await gateway.app.inject('/v1/login/staff/status')).json()).toEqual({ state: 'down' });
  });

  it('fails the doctor with the cause, and does not blame the services whose checks it skips', async () => {
    const { findings } = (
      await gateway.app.inject({ url: '/v1/admin/doctor/checks', headers: bearer('olga', 'operator') })
    ).json();
    expect(findings.slice(0, 3)).toMatchObject([
      { check: 'mail-server', result: 'failed', advice: 'See docs/runbooks/email.md#the-email-server-is-down.' },
      { check: 'broker', result: 'warning', text: 'RabbitMQ queue order.place-order has 2 dead letters.' },
      { check: 'services', result: 'warning' },
    ]);
  });

  it('names a sale that is still not armed after its opening time, and tells its merchant', async () => {
    const late = aSale({ saleId: 'Late000001', merchantId: 'bob', state: 'APPROVED', opensAtMs: Date.now() - 1_000 });
    gateway.catalogue.approved(late);
    await eventually(async () => expect((await healthOf('bob', 'merchant')).buyers.order).toBe('down'), 25_000);
    expect((await healthOf('olga', 'operator')).causes).toContainEqual(
      expect.objectContaining({ code: 'sale-not-armed', sales: [{ id: late.saleId, title: late.title }] }),
    );
  }, 30_000);
});
