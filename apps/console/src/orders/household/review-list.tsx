import { orderNumber, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import type { AreaPlace } from '../../frame/place.js';
import { Empty } from '../../parts/empty.js';
import { ErrorMessage } from '../../parts/error-message.js';
import { List } from '../../parts/list.js';
import { Loading } from '../../parts/loading.js';
import { More } from '../../parts/more.js';
import { usePages } from '../../parts/use-query.js';
import { useHouseholdTexts } from './household-texts.js';

export const countHeld = ({ orders }: Schemas['HouseholdReview']): number =>
  orders.filter(({ status }) => status === 'held').length;

/** The pending reviews. With `order` in the address, it goes straight to that order's review. */
export function ReviewList({ place }: { place: AreaPlace }): JSX.Element {
  const t = useHouseholdTexts();
  const { saleId, order } = place.query;
  const { items, isLoading, error, reload, more } = usePages('listHouseholdReviews', { saleId, limit: 100 });
  const linkOf = ({ id }: { id: string }): string => place.link(['reviews', id], { order: null });
  const wanted = !isLoading && items?.find(({ orders }) => orders.some(({ id }) => id === order));
  useEffect(() => {
    if (wanted) location.replace(linkOf(wanted));
  }, [wanted]);
  return (
    <>
      <div class="head">
        <h1>{t.reviews}</h1>
        <a class="button" href={place.link([], { order: null })}>
          {t.allOrders}
        </a>
      </div>
      <Loading isLoading={isLoading} hasValue={items !== null} />
      <ErrorMessage error={error} onRetry={reload} />
      <List
        title={t.reviews}
        rows={items}
        idOf={({ id }) => id}
        linkOf={linkOf}
        empty={<Empty>{t.none}</Empty>}
        columns={[
          { title: t.group, show: ({ id, orders }) => t.groupOf(orderNumber(id), orders.length - 1) },
          { title: t.statuses.held, show: countHeld, isNumber: true },
        ]}
      />
      {more && <More onClick={more} />}
    </>
  );
}
