import type { Schemas } from '@floodgate/client';
import { useQuery, type QueryResult } from '../parts/use-query.js';

export type Shortage = Schemas['CodeShortage'];
/** The answer about one sale. Its list is empty if no code is missing. */
export type ShortageResponse = QueryResult<Schemas['CodeShortageList']>;

const everyMs = 15_000;

/** @param saleId null: the sale needs no codes */
export const useShortage = (saleId: string | null): ShortageResponse => {
  const response = useQuery('listCodeShortages', saleId !== null && { query: { saleId } }, { everyMs });
  // While another sale loads, the answer of the last one stays.
  const isOfOther = response.value?.items.some((one) => one.saleId !== saleId);
  return isOfOther ? { ...response, value: null } : response;
};

/** The missing codes of all approved sales, by sale. */
export function useMissingCodes(): ReadonlyMap<string, number> {
  const { value } = useQuery('listCodeShortages', { query: {} });
  return new Map(value?.items.map(({ saleId, missing }) => [saleId, missing]));
}

export const isOver = ({ state }: Pick<Schemas['Sale'], 'state'>): boolean =>
  state === 'ENDED' || state === 'WITHDRAWN';

export const needsCodes = (sale: Schemas['Sale']): boolean =>
  (!isOver(sale) || Boolean(sale.waitlistUntil)) && sale.items.some(({ kind }) => kind === 'voucher');
