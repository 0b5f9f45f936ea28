import { formatCount, orderNumber, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { may } from '../frame/may.js';
import type { Me } from '../frame/page.js';
import type { AreaPlace } from '../frame/place.js';
import { useQuery, usePages } from '../parts/use-query.js';
import { Empty } from '../parts/empty.js';
import { ErrorMessage } from '../parts/error-message.js';
import { List, type Column } from '../parts/list.js';
import { More } from '../parts/more.js';
import { SavedFilters } from '../parts/saved-filters.js';
import { Time, useLanguage } from '../parts/values.js';
import { BulkBar } from './bulk-bar.js';
import { collectedMax } from './collect.js';
import { emptied, FilterBar } from './filter-bar.js';
import { OrderAmount } from './order-refunds.js';
import { filtersIn, type Filters } from './filter-query.js';
import { isShippable, remaining, type Order } from './order.js';
import { useHoldTexts } from './hold-texts.js';
import { useOrdersTexts } from './orders-texts.js';
import { useRefundTexts } from './refunds-texts.js';
import { StandingChips } from './standing.js';
import { itemsText } from './timeline-texts.js';
import { UndoBar } from './undo-bar.js';
import { useBuyerWithdrawalTexts } from './buyer-withdrawal-texts.js';

/** The rows that are loaded at once. */
const rowsMax = 100;

export type ListedSale = Pick<Schemas['Sale'], 'id' | 'payment'>;

interface Props {
  me: Me;
  place: AreaPlace;
  /** The list is part of this sale's workspace, which has the title. */
  sale: ListedSale | undefined;
}

/** Paid and unpaid orders, newest first, with everything that can be done with many of them. */
export function OrderList({ me, place, sale }: Props): JSX.Element {
  const t = useOrdersTexts();
  const saleId = sale?.id;
  const hasPickup = !sale || sale.payment === 'at-pickup';
  const filters = { ...filtersIn(place.query), ...(saleId && { saleId }) };
  const query = { ...filters, unpaid: true, limit: rowsMax };
  const of = JSON.stringify(filters);
  const { items, more, error, isLoading, reload } = usePages('listSoldOrders', query, { everyMs: 30_000 });
  const [chosen, setChosen] = useState<{ of: string; ids: ReadonlySet<string> }>({ of, ids: new Set() });
  const [isAll, setAll] = useState(false);
  const columns = useColumns();
  // Another filter has other orders, so nothing of it is selected.
  const ids = chosen.of === of ? chosen.ids : new Set<string>();
  const choose = (next: ReadonlySet<string>): void => {
    setChosen({ of, ids: next });
    setAll(false);
  };
  const selected = (items ?? []).filter(({ id }) => ids.has(id));
  const isFull = items !== null && ids.size === items.length && more !== null;
  return (
    <section class="order-list" aria-label={t.title}>
      {!saleId && (
        <div class="head">
          <h1>{t.title}</h1>
          <Files me={me} place={place} />
        </div>
      )}
      <DailyFilters place={place} hasPickup={hasPickup} />
      <FilterBar place={place} saleId={saleId} hasPickup={hasPickup}>
        {saleId && <Files me={me} place={place} />}
      </FilterBar>
      <UndoBar />
      {ids.size > 0 && (
        <BulkBar
          orders={selected}
          filters={isAll ? filters : null}
          place={place}
          mayShip={selected.some((order) => may(me, 'moveParcels', order.sale) && (isAll || isShippable(order)))}
          onClear={() => choose(new Set())}
        >
          {isFull && <Matching filters={filters} isAll={isAll} onAll={() => setAll(true)} />}
        </BulkBar>
      )}
      <ErrorMessage error={error} onRetry={reload} />

      {items === null && isLoading && <p role="status">{t.loading}</p>}

      <List
        title={t.title}
        columns={columns}
        rows={items}
        empty={<NoOrders place={place} />}
        idOf={({ id }) => id}
        linkOf={({ id }) => place.link([id])}
        current={place.parts[0]}
        selection={{ chosen: ids, choose }}
      />
      {more && <More onClick={more} />}
    </section>
  );
}

function Files({ me, place }: Omit<Props, 'sale'>): JSX.Element {
  const t = useOrdersTexts();
  return (
    <>
      {may(me, 'moveParcels') && (
        <a class="button" href={place.link(['file'], emptied)}>
          {t.courierFile}
        </a>
      )}
      {may(me, 'startOrderExport') && (
        <a class="button" href={place.link(['exports'])}>
          {t.export}
        </a>
      )}
    </>
  );
}

function useColumns(): Column<Order>[] {
  const t = useOrdersTexts();
  const language = useLanguage();
  return useMemo(
    () => [
      {
        title: t.recipient,
        show: (order) => (
          <>
            <span dir="auto">
              {order.recipient?.name ?? order.shopOrderNumber ?? order.reference ?? t.order(orderNumber(order.id))}
            </span>
            {(order.recipient?.name ?? order.shopOrderNumber ?? order.reference) && (
              <small class="id">{orderNumber(order.id)}</small>
            )}
          </>
        ),
      },
      { title: t.items, show: (order) => <span dir="auto">{itemsText(remaining(order), language)}</span> },
      { title: t.amount, show: (order) => <OrderAmount order={order} />, isNumber: true },
      { title: t.state, show: (order) => <StandingChips order={order} /> },
      { title: t.date, show: ({ paidAt, createdAt }) => <Time iso={paidAt ?? createdAt} /> },
    ],
    [t, language],
  );
}

/** The filters that merchants use every day, and their own. */
function DailyFilters({ place, hasPickup }: { place: AreaPlace; hasPickup: boolean }): JSX.Element {
  const t = useOrdersTexts();
  const given: { name: string; query: Record<string, string> }[] = [
    { name: t.all, query: {} },
    { name: t.toShip, query: { state: 'PAID', delivery: 'open' } },
    { name: t.deliveries.packed, query: { state: 'PAID', delivery: 'packed' } },
    { name: t.deliveries.shipped, query: { delivery: 'shipped' } },
    ...(hasPickup ? [{ name: t.states.ORDERED, query: { state: 'ORDERED' } }] : []),
    { name: useBuyerWithdrawalTexts().filter, query: { buyerWithdrawal: 'open' } },
    { name: useRefundTexts().any, query: { refund: 'any' } },
    { name: useHoldTexts().dispute.name, query: { hold: 'dispute' } },
  ];
  return <SavedFilters place={place} given={given} />;
}

/** Offers all matching orders except the unpaid ones, if the page does not show all of them. */
function Matching({
  filters,
  isAll,
  onAll,
}: {
  filters: Filters;
  isAll: boolean;
  onAll: () => void;
}): JSX.Element | null {
  const t = useOrdersTexts();
  const { value } = useQuery('listSoldOrders', { query: { ...filters, unpaid: false, limit: 1, total: true } });
  if (!value?.total) return null;
  const isMore = value.total > collectedMax;
  const count = isMore ? `>${formatCount(collectedMax)}` : formatCount(value.total);
  if (isMore) return <small>{t.tooMany(formatCount(collectedMax))}</small>;
  if (isAll) return <b>{t.allMatching(count)}</b>;
  return (
    <button class="link" onClick={onAll}>
      {t.selectMatching(count)}
    </button>
  );
}

function NoOrders({ place }: { place: AreaPlace }): JSX.Element {
  const t = useOrdersTexts();
  const filters = filtersIn(place.query);
  if (Object.keys(filters).length === 0) return <Empty next={t.noneHint}>{t.noneYet}</Empty>;
  const isToShip = filters.delivery === 'open' && Object.keys(filters).length === 2;
  return (
    <Empty
      next={
        <a class="button" href={place.link([], emptied)}>
          {t.clear}
        </a>
      }
    >
      {isToShip ? t.noneToShip : t.none}
    </Empty>
  );
}
