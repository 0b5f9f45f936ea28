import type { QueryOf } from '@floodgate/contracts/api';
import { queryIn, type AreaPlace } from '../frame/place.js';

/** The filters of the API, by the names that the address has. */
export const filterNames = [
  'search',
  'saleId',
  'state',
  'delivery',
  'itemId',
  'recipient',
  'buyerWithdrawal',
  'refund',
  'hold',
  'paidFrom',
  'paidUntil',
] as const;
export type Filters = Pick<QueryOf<'listSoldOrders'>, (typeof filterNames)[number]>;

export const filtersIn = (query: AreaPlace['query']): Filters => queryIn<Filters>(query, filterNames);
