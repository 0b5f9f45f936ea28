import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { Api, expectStatus } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { ordered } from '../support/operations/order-operations.js';
import { sharedPlatform, type Platform } from '../support/platform.js';

describe('promise: staff find each paid order, and the platform sells without the service that lists them', () => {
  let platform: Platform;
  let api: Api;
  beforeAll(async () => {
    platform = await sharedPlatform();
    api = new Api(platform.run);
  });
  afterAll(() => platform?.stop());

  const list = (query: string) => api.admin('operator', 'GET', `/orders?${query}`);

  it('buyers pay and staff refund while it does not answer, and later it lists what has happened', async () => {
    const fulfilment = platform.run.services.find(({ name }) => name === 'fulfilment')!.pid;
    const { buyer, id } = await ordered(api);
    process.kill(fulfilment, 'SIGSTOP');
    try {
      await buyer.pay(id);
      expect((await list(`search=${id}`)).body).toMatchObject({ status: 503, code: 'UNAVAILABLE' });
      const order = expectStatus(200, await api.admin('operator', 'GET', `/orders/${id}`));
      expect(order).toMatchObject({ id, state: 'PAID', accountId: buyer.accountId, payments: [{ state: 'CAPTURED' }] });
      const options = { token: api.as('o-test', 'operator'), key: id, body: { reason: 'called', units: 'sell' } };
      expectStatus(202, await api.call('POST', `/v1/admin/orders/${id}/refund`, options));
      await buyer.until(id, ['RELEASED']);
    } finally {
      process.kill(fulfilment, 'SIGCONT');
    }
    await eventually(async () => {
      const { items } = expectStatus(200, await list(`search=${id}&state=RELEASED`));
      expect(items).toMatchObject([{ id, refunds: [{ amount: { amount: 250 } }] }]);
    });
  });

  it.each(['status=PAID', 'state=paid', 'delivery=lost', 'paidFrom=yesterday', 'limit=1000'])(
    'refuses the filter %s, and lists nothing',
    async (query) => {
      const { status, body } = await list(query);
      expect([status, body.code, body.items]).toEqual([400, 'INVALID_REQUEST', undefined]);
      expect(JSON.stringify(body.errors)).toContain(query.split('=')[0]);
    },
  );
});
