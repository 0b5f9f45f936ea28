import { formatCount } from '@floodgate/client';
import type { QueryOf } from '@floodgate/contracts/api';
import type { JSX } from 'preact';
import { may } from '../frame/may.js';
import type { PageProps } from '../frame/page.js';
import { queryIn } from '../frame/place.js';
import { usePages } from '../parts/use-query.js';
import { Empty } from '../parts/empty.js';
import { ErrorMessage } from '../parts/error-message.js';
import { Options } from '../parts/field.js';
import { List } from '../parts/list.js';
import { Loading } from '../parts/loading.js';
import { More } from '../parts/more.js';
import { Time } from '../parts/values.js';
import { useTotalColumns } from '../result/total-columns.js';
import { useMissingCodes } from './code-shortage.js';
import { SaleAlerts } from './sale-alerts.js';
import { SaleCalendar } from './sale-calendar.js';
import { useSalesTexts } from './sales-texts.js';

/** All sales that somebody may see, as a list or by month. */
export function SaleListPage(props: PageProps): JSX.Element {
  const { me, place } = props;
  const t = useSalesTexts();
  const isCalendar = place.query['view'] === 'calendar';
  return (
    <>
      <div class="head">
        <h1>{t.title}</h1>
        <nav class="views" aria-label={t.title}>
          <a href={place.link({ view: null })} aria-current={isCalendar ? undefined : 'page'}>
            {t.list}
          </a>
          <a href={place.link({ view: 'calendar' })} aria-current={isCalendar ? 'page' : undefined}>
            {t.calendar}
          </a>
        </nav>
        {may(me, 'createSale') && (
          <a class="button primary" href={place.link(['new'], { view: null, state: null, month: null })}>
            {t.newSale}
          </a>
        )}
      </div>
      {isCalendar ? <SaleCalendar {...props} /> : <SaleTable {...props} />}
    </>
  );
}

function SaleTable({ me, place }: PageProps): JSX.Element {
  const t = useSalesTexts();
  const { state } = queryIn<QueryOf<'listAdminSales'>>(place.query, ['state']);
  const { items, more, error, isLoading, reload } = usePages('listAdminSales', { brief: true, limit: 50, state });
  const totals = useTotalColumns(me, items);
  const all = <a href={place.link({ state: null })}>{t.allSales}</a>;
  const missing = useMissingCodes();
  const seesAll = me.operations['listAdminSales'] === 'all';
  return (
    <>
      <label class="filter">
        {t.state}
        <select value={state ?? ''} onChange={(event) => place.go({ state: event.currentTarget.value })}>
          <option value="">{t.allStates}</option>
          <Options of={Object.entries(t.states)} />
        </select>
      </label>
      <Loading isLoading={isLoading} hasValue={items !== null} />
      <ErrorMessage error={error} onRetry={reload} />
      <List
        title={t.title}
        rows={items}
        empty={state ? <Empty next={all}>{t.noSalesInState}</Empty> : <Empty next={t.noSalesHint}>{t.noSales}</Empty>}
        idOf={({ id }) => id}
        linkOf={({ id }) => place.link([id])}
        columns={[
          { title: t.sale, show: ({ title }) => title },
          seesAll && { title: t.merchant, show: ({ merchantId }) => merchantId },
          { title: t.state, show: (sale) => <SaleAlerts sale={sale} missing={missing.get(sale.id)} /> },
          { title: t.opens, show: ({ opensAt }) => <Time iso={opensAt} /> },
          {
            title: t.products,
            isNumber: true,
            show: ({ productCount, itemCount = 0 }) => formatCount(productCount ?? itemCount),
          },
          ...totals,
        ]}
      />
      {more && <More onClick={more} />}
    </>
  );
}
