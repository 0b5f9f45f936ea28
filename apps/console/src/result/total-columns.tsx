import { formatCount, type Result, type Schemas } from '@floodgate/client';
import { useEffect } from 'preact/hooks';
import { call } from '../frame/api.js';
import { may } from '../frame/may.js';
import type { PageProps } from '../frame/page.js';
import { useLoaded } from '../parts/use-query.js';
import type { Column } from '../parts/list.js';
import { Amount } from '../parts/values.js';
import { useSalesTexts } from '../sales/sales-texts.js';
import { useResultTexts } from './result-texts.js';

type Total = Schemas['SaleTotals']['items'][number];
type Listed = { id: string; state: string; units?: number };

const idsPerRequest = 100;
const againMs = 3_000;
const opened = new Set(['OPEN', 'PAUSED', 'ENDED', 'WITHDRAWN']);

async function totalsOf(ids: readonly string[]): Promise<Result<Map<string, Total>>> {
  const totals = new Map<string, Total>();
  for (let from = 0; from < ids.length; from += idsPerRequest) {
    const response = await call('listSaleTotals', { query: { saleIds: ids.slice(from, from + idsPerRequest) } });
    if (!response.ok) return response;
    for (const total of response.value.items) totals.set(total.saleId, total);
  }
  return { ok: true, value: totals };
}

/**
 * The columns "Units", "Sold" and "Kept" for a list of sales, with the figures of each sale's own page. The list does not wait for
 * them. Until a sale opens, its units are the planned ones.
 */
export function useTotalColumns(me: PageProps['me'], sales: readonly Listed[] | null): Column<Listed>[] {
  const t = useResultTexts();
  const { units: unitsTitle } = useSalesTexts();
  const ids = may(me, 'listSaleTotals')
    ? (sales ?? []).filter(({ state }) => opened.has(state)).map(({ id }) => id)
    : [];
  const { value: totals, reload } = useLoaded(ids.length > 0 ? `totals?${ids.join()}` : null, () => totalsOf(ids));
  useEffect(() => {
    if (![...(totals?.values() ?? [])].some(({ isCounting }) => isCounting)) return;
    const timer = setTimeout(reload, againMs);
    return () => clearTimeout(timer);
  }, [totals, reload]);
  const units: Column<Listed> = {
    title: unitsTitle,
    isNumber: true,
    show: ({ id, units: planned = 0 }) =>
      !totals && ids.includes(id) ? '–' : formatCount(totals?.get(id)?.units ?? planned),
  };
  if (ids.length === 0) return [units];
  const column = (title: string, show: Column<Total>['show']): Column<Listed> => ({
    title,
    isNumber: true,
    show: ({ id }) => {
      const total = totals?.get(id);
      return total ? show(total) : '–';
    },
  });
  return [
    units,
    column(t.sold, ({ sold }) => formatCount(sold)),
    column(t.kept, ({ kept, isCounting }) => (isCounting ? t.counting : kept ? <Amount value={kept} /> : '–')),
  ];
}
