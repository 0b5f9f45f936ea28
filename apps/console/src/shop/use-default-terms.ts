import type { Schemas } from '@floodgate/client';
import type { QueryOf } from '@floodgate/contracts/api';
import { useMemo } from 'preact/hooks';
import { may } from '../frame/may.js';
import type { Me } from '../frame/page.js';
import { useQuery, type QueryResult } from '../parts/use-query.js';
import type { DefaultTerms } from './defaults-form.js';

const none: Schemas['SaleDefaults'] = {};

/** The terms that the server gives this person's new sales. It loads both types, so that a form can switch between them at once. */
export function useDefaultTerms(
  me: Me,
  shape: Omit<QueryOf<'getDefaultTerms'>, 'type'> = {},
): Omit<QueryResult<DefaultTerms>, 'isLoading'> {
  const isMerchant = may(me, 'getDefaultTerms');
  const queue = useQuery('getDefaultTerms', isMerchant && { query: { ...shape, type: 'queue' } });
  const raffle = useQuery('getDefaultTerms', isMerchant && { query: { ...shape, type: 'raffle' } });
  const value = useMemo(() => {
    if (!isMerchant) return { queue: none, raffle: none };
    return queue.value && raffle.value && { queue: queue.value, raffle: raffle.value };
  }, [isMerchant, queue.value, raffle.value]);
  const reload = (): void => {
    queue.reload();
    raffle.reload();
  };
  return { value, error: queue.error ?? raffle.error, reload };
}
