import { expect, it } from '@jest/globals';
import type { RequestClient } from '@floodgate/platform';
import { callOf } from '@floodgate/platform/testing';
import { Services } from './services.js';
import { FakeClient } from './testing/fake.client.js';

// FAILED is the response of a service that needs another one which is away, as fulfilment needs order.
it.each(['FAILED', 'UNROUTABLE', 'TIMEOUT', 'CLOSED', 'NOT_CONNECTED'] as const)(
  'a request that ends with %s is refused as UNAVAILABLE, and is no internal error',
  async (code) => {
    const services = new Services(new FakeClient().fail('listSoldOrders', code) as unknown as RequestClient);
    const request = { actor: { accountId: 'm', roles: ['merchant'] }, query: { limit: 1 } };
    expect(await services.request('listSoldOrders', callOf(request))).toMatchObject({ ok: false, code: 'UNAVAILABLE' });
  },
);
