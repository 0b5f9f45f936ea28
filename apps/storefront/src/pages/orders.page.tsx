import {
  getOrder,
  listMyOrders,
  listMyRaffleEntries,
  refusalText,
  type Client,
  type Order,
  type Refusal,
  type Schemas,
} from '@floodgate/client';
import { LoginForm, useLater, type LoginStore } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useCallback, useEffect, useState, type Dispatch, type StateUpdater } from 'preact/hooks';
import { whileVisible } from '../look/while-visible.js';
import { lookAtOrdersMs } from '../sale/use-order-facts.js';
import { useWords } from '../texts/words.js';
import { useCardTexts } from './order-card-texts.js';
import { OrderCard } from './order-card.js';
import { shopOf, useListedShop, useSalesOf, type SaleDescription } from './order-sales.js';
import { linkTo } from './route.js';
import type { Shop } from './shop-frame.js';

interface Props {
  /** The page shows only this order. */
  orderId: string | undefined;
  logins: LoginStore;
  isLoggedIn: boolean;
  /** The storefront lists only the sales of this merchant. */
  merchantId: string | undefined;
  /** Called with the shop's profile if the page is about one shop. */
  onShop: (shop: Shop) => void;
}

/** The buyer's orders in all sales, newest first, or the one to which a mail links. */
export function OrdersPage({ orderId, logins, isLoggedIn, merchantId, onShop }: Props): JSX.Element {
  const { t } = useWords();
  const { yourOrder, logInToSeeOne, allOrders } = useCardTexts();
  const [sales, setSales] = useState<SaleDescription[] | null>(null);
  const listed = useListedShop(logins.client, merchantId, !isLoggedIn || sales?.length === 0);
  const shop = shopOf(sales ?? []) ?? listed;
  // It stands below the orders, so it is loaded after them.
  const logout = useLater(isLoggedIn && sales !== null, () => import('./log-out-everywhere.js'));
  useEffect(() => void (shop && onShop(shop)), [shop]);
  return (
    <>
      <h1>{orderId ? yourOrder : t.myOrders}</h1>
      {isLoggedIn ? (
        <Orders
          key={`${logins.current?.name} ${orderId}`}
          client={logins.client}
          orderId={orderId}
          onSales={setSales}
        />
      ) : (
        <LoginForm logins={logins} reason={orderId ? logInToSeeOne : t.logInToSee} />
      )}
      {isLoggedIn && orderId && (
        <p class="more">
          <a href={linkTo.orders}>{allOrders}</a>
        </p>
      )}
      {isLoggedIn && logout && <logout.LogOutEverywhere logins={logins} />}
    </>
  );
}

interface OrdersProps {
  client: Client;
  orderId: string | undefined;
  onSales: (sales: SaleDescription[]) => void;
}

function Orders({ client, orderId, onSales }: OrdersProps): JSX.Element {
  const { t, language } = useWords();
  const { otherAccount } = useCardTexts();
  const [orders, setOrders] = useState<Order[] | null>(null);
  const [cursor, setCursor] = useState<string | null>(null);
  const [refusal, setRefusal] = useState<Refusal | null>(null);
  const load = useCallback(
    async (from: string | null): Promise<void> => {
      const answer = await loadOrders(client, orderId, from);
      setRefusal(answer.ok ? null : answer);
      if (!answer.ok) return;
      setOrders((known) => [...(from === null ? [] : (known ?? [])), ...answer.value.items]);
      setCursor(answer.value.nextCursor);
    },
    [client, orderId],
  );
  useEffect(() => void load(null), [load]);
  const renewAll = useCallback(() => void renew(client, orderId, setOrders), [client, orderId]);
  useEffect(() => whileVisible(renewAll, lookAtOrdersMs), [renewAll]);
  const [entries, setEntries] = useEntries(client, !orderId && orders !== null);
  const sales = useSalesOf(client, orders && [...orders, ...(entries?.items ?? [])]);
  const raffles = useLater(!!entries?.items[0], () => import('./my-entries.js'));
  const isEmpty = orders?.length === 0;
  useEffect(() => void ((isEmpty || sales.size > 0) && onSales([...sales.values()])), [sales, isEmpty]);
  if (orderId && refusal?.code === 'NOT_FOUND')
    return (
      <p class="notice" role="alert">
        {otherAccount}
      </p>
    );
  return (
    <>
      {refusal && (
        <p class="notice fault" role="alert">
          {refusalText(refusal, language)}{' '}
          <button class="link" onClick={() => void load(null)}>
            {t.retry}
          </button>
        </p>
      )}
      {!orders && !refusal && (
        <p class="empty" role="status">
          {t.loading}
        </p>
      )}
      {isEmpty && entries?.items.length === 0 && (
        <div class="empty card">
          <h2>{t.noOrders}</h2>
          <p>{t.noOrdersHint}</p>
          <a class="button" href={linkTo.sales}>
            {t.sales}
          </a>
        </div>
      )}
      <ul class="orders">
        {orders?.map((order) => (
          <OrderCard key={order.id} order={order} sale={sales.get(order.saleId)} client={client} onChanged={renewAll} />
        ))}
      </ul>
      {cursor && (
        <button class="more" onClick={() => void load(cursor)}>
          {t.more}
        </button>
      )}
      {raffles && entries && <raffles.MyEntries client={client} page={entries} sales={sales} onMore={setEntries} />}
    </>
  );
}

/** The first page of the buyer's raffle entries. They stand below the orders, so they are loaded after them. Empty after a refusal. */
function useEntries(client: Client, isNeeded: boolean) {
  const state = useState<Schemas['RaffleEntryPage']>();
  useEffect(() => {
    if (isNeeded)
      void listMyRaffleEntries(client).then((answer) =>
        state[1](answer.ok ? answer.value : { items: [], nextCursor: null }),
      );
  }, [client, isNeeded]);
  return state;
}

/** One page of the buyer's orders, or a page with the one that is named. */
async function loadOrders(
  client: Client,
  orderId: string | undefined,
  cursor: string | null,
): ReturnType<typeof listMyOrders> {
  if (!orderId) return listMyOrders(client, cursor);
  const response = await getOrder(client, orderId);
  return response.ok ? { ...response, value: { items: [response.value], nextCursor: null } } : response;
}

/** Loads the newest orders again. The older ones stay as they are. */
async function renew(
  client: Client,
  orderId: string | undefined,
  setOrders: Dispatch<StateUpdater<Order[] | null>>,
): Promise<void> {
  const answer = await loadOrders(client, orderId, null);
  if (!answer.ok) return;
  const { items } = answer.value;
  const isNew = new Set(items.map(({ id }) => id));
  setOrders((known) => [...items, ...(known ?? []).filter(({ id }) => !isNew.has(id))]);
}
