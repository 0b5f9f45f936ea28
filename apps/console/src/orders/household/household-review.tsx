import { orderNumber, type Schemas } from '@floodgate/client';
import { addressLines } from '@floodgate/contracts/address';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { may } from '../../frame/may.js';
import type { Me, PageProps } from '../../frame/page.js';
import { addressOf } from '../../frame/place.js';
import { Confirm } from '../../parts/confirm.js';
import { Empty } from '../../parts/empty.js';
import { ErrorMessage } from '../../parts/error-message.js';
import { List, type Column } from '../../parts/list.js';
import { Loading } from '../../parts/loading.js';
import { More } from '../../parts/more.js';
import { usePages, useQuery } from '../../parts/use-query.js';
import { Amount, useLanguage } from '../../parts/values.js';
import { remaining, type Order } from '../order.js';
import { useOrdersTexts } from '../orders-texts.js';
import { itemsText } from '../timeline-texts.js';
import './household.css';
import { useHouseholdTexts } from './household-texts.js';
import { KeepOneDialog } from './keep-one-dialog.js';
import { countHeld } from './review-list.js';

type Review = Schemas['HouseholdReview'];

/** The orders that share a household, side by side, and the two ways to decide about them. */
export function HouseholdReview({ id, me, place }: PageProps & { id: string }): JSX.Element {
  const t = useHouseholdTexts();
  const { value: review, error, reload } = useQuery('getHouseholdReview', { path: { id } });
  const { items, more, ...list } = usePages('listSoldOrders', { review: id, limit: 100 });
  const columns = useColumns(review);
  const back = (
    <a class="button" href={place.link(['reviews'])}>
      {t.allReviews}
    </a>
  );
  if (error?.status === 404)
    return (
      <Empty isPage next={back}>
        {t.gone}
      </Empty>
    );
  return (
    <div class="household">
      <div class="head">
        <h1>{review ? t.title(review.orders.length) : t.reviews}</h1>
        {back}
      </div>
      <ErrorMessage error={error ?? list.error} onRetry={error ? reload : list.reload} />
      {review && items?.[0] && (
        <>
          <p>
            <b dir="auto">{items[0].sale.title}</b>
            <br />
            {t.hint}
          </p>
          {/* A changed group closes any open dialog, so that nobody confirms what they haven't seen. */}
          {countHeld(review) > 0 && <Decisions key={review.version} review={review} orders={items} me={me} />}
        </>
      )}
      <Loading isLoading={list.isLoading} hasValue={items !== null} />
      <List
        title={t.group}
        rows={items}
        columns={columns}
        idOf={(order) => order.id}
        linkOf={(order) => addressOf('orders', [order.id])}
      />
      {more && <More onClick={more} />}
    </div>
  );
}

function Decisions({ review, orders, me }: { review: Review; orders: Order[]; me: Me }): JSX.Element {
  const t = useHouseholdTexts();
  const [isOpen, setOpen] = useState(false);
  const { id, version } = review;
  const { sale } = orders[0]!;
  const maySettle = may(me, 'settleHouseholdReview', sale);
  const { error } = useQuery('previewHouseholdSettlement', maySettle && { path: { id }, query: { keepOrderId: id } });
  const isUnderWay = error?.reason === 'settlement-under-way';
  return (
    <>
      {isUnderWay && <p class="notice">{t.underWay}</p>}
      <div class="row">
        {maySettle && !isUnderWay && (
          <button class="primary" onClick={() => setOpen(true)}>
            {t.settle}
          </button>
        )}
        {may(me, 'releaseHouseholdReview', sale) && (
          <Confirm
            title={t.releaseTitle(countHeld(review))}
            action={t.release}
            onConfirm={(run) => run('releaseHouseholdReview', { path: { id }, body: { version } })}
            done={t.released}
          >
            <p>{t.releaseHint}</p>
          </Confirm>
        )}
      </div>
      {isOpen && <KeepOneDialog review={review} orders={orders} onClose={() => setOpen(false)} />}
    </>
  );
}

function useColumns(review: Review | null): Column<Order>[] {
  const t = useHouseholdTexts();
  const { items, amount, state } = useOrdersTexts();
  const language = useLanguage();
  return [
    {
      title: t.buyer,
      show: ({ id, accountId }) => (
        <>
          {accountId}
          <small>{orderNumber(id)}</small>
        </>
      ),
    },
    {
      title: t.address,
      show: ({ id, recipient }) =>
        recipient && (
          <span dir="auto">
            {addressLines(recipient, language).join(', ')}
            <small>{recipient.phone}</small>
            {review?.orders.some((order) => order.id === id && order.editedOnHold) && (
              <span class="chip warn">{t.editedOnHold}</span>
            )}
          </span>
        ),
    },
    { title: items, show: (order) => <span dir="auto">{itemsText(remaining(order), language)}</span> },
    { title: amount, show: (order) => <Amount value={order.amount} />, isNumber: true },
    {
      title: state,
      show: (order) => {
        const status = review?.orders.find(({ id }) => id === order.id)?.status;
        return status && <span class={status === 'held' ? 'chip warn' : 'chip'}>{t.statuses[status]}</span>;
      },
    },
  ];
}
