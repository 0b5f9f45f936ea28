import type { Schemas } from '@floodgate/client';
import { call } from '../frame/api.js';
import { may } from '../frame/may.js';
import type { Me } from '../frame/page.js';
import { useLoaded, type QueryResult } from '../parts/use-query.js';

/** The profile of this person's shop. `shop` is absent if there is none yet, or if the person is not its merchant. */
export function useShop(me: Me, merchantId = me.merchantId): QueryResult<{ shop?: Schemas['Shop'] }> {
  return useLoaded<{ shop?: Schemas['Shop'] }>(`shop of ${merchantId}`, async (signal) => {
    if (!may(me, 'getShop') || merchantId !== me.merchantId) return { ok: true, value: {} };
    const response = await call('getShop', {}, { signal });
    if (response.ok) return { ok: true, value: { shop: response.value } };
    return response.code === 'NOT_FOUND' ? { ok: true, value: {} } : response;
  });
}
