import { listMyRaffleEntries, refusalText, type Client, type Refusal, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { OrderedAtShop } from '../login/ordered-at-shop.js';
import { addStyles } from '../look/styles.js';
import { useWords } from '../texts/words.js';
import { useRaffleScript } from '../scripts/scripts.js';
import { MyQueues, useQueueEntries } from './my-queues.js';
import { OrderCard } from './order-card.js';
import { useCardTexts } from '../sale/reservation/order-card-texts.js';
import css from './order-list.css?inline';
import { useSalesOf, type SaleDescription } from './order-sales.js';
import { linkTo } from './route.js';
import { useOrderListTexts } from './order-list-texts.js';
import { untilAnswered } from './poll-list.js';
import { useOrders } from './use-orders.js';

addStyles(css);

interface OrdersProps {
  client: Client;
  /** The list has only this order. */
  orderId?: string | undefined;
  /** The merchant in whose own page the list stands. It has only the orders of this merchant, and no links to the storefront. */
  embeddedBy?: string;
  onSales?: (sales: SaleDescription[]) => void;
  /** Shown if the one order belongs to another account. */
  fallback?: JSX.Element | null;
}

/** The buyer's queues, orders and raffle entries, each newest first. */
export function Orders({ client, orderId, embeddedBy, onSales, fallback }: OrdersProps): JSX.Element {
  const { t } = useWords();
  const { orders, cursor, refusal, renew, loadMore } = useOrders(client, orderId);
  const [entries, setEntries] = useEntries(client, !orderId && !embeddedBy && orders !== null);
  const queued = useQueueEntries(client, !orderId);
  const sales = useSalesOf(client, orders && [...orders, ...queued, ...(entries?.items ?? [])]);
  const raffles = useRaffleScript(!!entries?.items[0]);
  const isEmpty = orders?.length === 0;
  useEffect(() => void ((isEmpty || sales.size > 0) && onSales?.([...sales.values()])), [sales, isEmpty]);
  const isShown = ({ saleId }: { saleId: string }): boolean =>
    !embeddedBy || sales.get(saleId)?.merchantId === embeddedBy;
  const shown = orders?.filter(isShown);
  const hasNone = embeddedBy
    ? shown?.length === 0 && !cursor && orders?.every(({ saleId }) => sales.has(saleId))
    : isEmpty && entries?.items.length === 0;
  if (orderId && refusal?.code === 'NOT_FOUND') return fallback ?? <OtherAccount />;
  return (
    <>
      {refusal && <NotLoaded refusal={refusal} onRetry={renew} />}
      {!orders && !refusal && (
        <p class="empty" role="status">
          {t.loading}
        </p>
      )}
      <MyQueues
        client={client}
        entries={queued.filter(isShown)}
        hasLinks={!embeddedBy}
        newestOrderId={orders?.[0]?.id}
        onOrdered={renew}
      />
      {hasNone && <NoOrders hasLink={!embeddedBy} />}
      <ul class="orders">
        {shown?.map((order) => (
          <OrderCard
            key={order.id}
            order={order}
            client={client}
            sale={sales.get(order.saleId)}
            isEmbedded={!!embeddedBy}
            isAlone={!!orderId}
            onChanged={renew}
          />
        ))}
      </ul>
      {cursor && (
        <button class="more" onClick={loadMore}>
          {t.more}
        </button>
      )}
      {raffles && entries?.items[0] && (
        <raffles.MyRaffleEntries client={client} page={entries} sales={sales} onMore={setEntries} />
      )}
    </>
  );
}

function OtherAccount(): JSX.Element {
  return (
    <>
      <p class="notice" role="alert">
        {useCardTexts().otherAccount}
      </p>
      <OrderedAtShop />
    </>
  );
}

function NotLoaded({ refusal, onRetry }: { refusal: Refusal; onRetry: () => void }): JSX.Element {
  const { t, language } = useWords();
  return (
    <p class="notice fault" role="alert">
      {refusalText(refusal, language)}{' '}
      <button class="link" onClick={onRetry}>
        {t.retry}
      </button>
    </p>
  );
}

function NoOrders({ hasLink }: { hasLink: boolean }): JSX.Element {
  const { t } = useWords();
  const own = useOrderListTexts();
  return (
    <div class="empty card">
      <h2>{own.noOrders}</h2>
      <p>{own.noOrdersHint}</p>
      {hasLink && (
        <a class="button" href={linkTo.sales}>
          {t.sales}
        </a>
      )}
    </div>
  );
}

/** The first page of the buyer's raffle entries. They stand below the orders, so they are loaded after them. Empty after a refusal. */
function useEntries(client: Client, isNeeded: boolean) {
  const state = useState<Schemas['RaffleEntryPage']>();
  useEffect(() => {
    if (!isNeeded) return undefined;
    return untilAnswered(
      () => listMyRaffleEntries(client),
      (response) => state[1](response.ok ? response.value : { items: [], nextCursor: null }),
    );
  }, [client, isNeeded]);
  return state;
}
