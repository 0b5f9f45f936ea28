import type { Schemas } from '@floodgate/client';
import { call } from '../frame/api.js';
import { may } from '../frame/may.js';
import type { Me } from '../frame/page.js';
import { useLoaded, type QueryResult } from '../parts/use-query.js';

/** What this person's new sales start with. It is empty if the shop has no defaults, or if the person is no merchant. */
export function useSaleDefaults(me: Me): QueryResult<Schemas['SaleDefaults']> {
  return useLoaded<Schemas['SaleDefaults']>(`sale defaults of ${me.merchantId}`, async (signal) =>
    may(me, 'getSaleDefaults') ? call('getSaleDefaults', {}, { signal }) : { ok: true, value: {} },
  );
}
