import {
  formatMoney,
  listMyOrders,
  refusalText,
  stateText,
  type Client,
  type Order,
  type Refusal,
} from '@floodgate/client';
import { LoginForm, useLater, type LoginStore } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useCallback, useEffect, useState, type Dispatch, type StateUpdater } from 'preact/hooks';
import { Codes } from '../sale/codes.js';
import { useWords } from '../texts/words.js';
import { linkTo } from './route.js';

/** The buyer's orders in all sales, newest first. */
export function OrdersPage({ logins, isLoggedIn }: { logins: LoginStore; isLoggedIn: boolean }): JSX.Element {
  const { t } = useWords();
  return (
    <>
      <h1>{t.myOrders}</h1>
      {isLoggedIn ? (
        <Orders key={logins.current?.name} client={logins.client} />
      ) : (
        <LoginForm logins={logins} reason={t.logInToSee} />
      )}
    </>
  );
}

const lookMs = 60_000;

function Orders({ client }: { client: Client }): JSX.Element {
  const { t, language } = useWords();
  const [orders, setOrders] = useState<Order[] | null>(null);
  const [cursor, setCursor] = useState<string | null>(null);
  const [refusal, setRefusal] = useState<Refusal | null>(null);
  const load = useCallback(
    async (from: string | null): Promise<void> => {
      const answer = await listMyOrders(client, from);
      setRefusal(answer.ok ? null : answer);
      if (!answer.ok) return;
      setOrders((known) => [...(from === null ? [] : (known ?? [])), ...answer.value.items]);
      setCursor(answer.value.nextCursor);
    },
    [client],
  );
  useEffect(() => void load(null), [load]);
  useEffect(() => {
    // The shop can ship an order, or refund a part of it, while the page is open.
    const timer = setInterval(() => {
      if (document.visibilityState === 'visible') void renew(client, setOrders);
    }, lookMs);
    return () => clearInterval(timer);
  }, [client]);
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
      {orders?.length === 0 && (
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
          <OrderCard key={order.id} order={order} client={client} />
        ))}
      </ul>
      {cursor && (
        <button class="more" onClick={() => void load(cursor)}>
          {t.more}
        </button>
      )}
    </>
  );
}

/** Loads the newest orders again. The older ones stay as they are. */
async function renew(client: Client, setOrders: Dispatch<StateUpdater<Order[] | null>>): Promise<void> {
  const answer = await listMyOrders(client);
  if (!answer.ok) return;
  const { items } = answer.value;
  const isNew = new Set(items.map(({ id }) => id));
  setOrders((known) => [...items, ...(known ?? []).filter(({ id }) => !isNew.has(id))]);
}

function OrderCard({ order, client }: { order: Order; client: Client }): JSX.Element {
  const { t, time, language } = useWords();
  // Few orders need these texts, so they are no part of the first view.
  const more = useLater(Boolean(order.cause ?? order.refund ?? order.handedOverAt), () => import('./order-texts.js'))
    ?.orderTexts[language];
  const cause = more?.causes[order.cause ?? ''];
  // An order with codes is FULFILLED before its goods have arrived.
  const awaitsGoods = order.parcel
    ? order.parcel.state !== 'delivered'
    : order.lines?.some(({ kind, owed }) => kind === 'goods' && owed > 0);
  const shown = order.state === 'FULFILLED' && awaitsGoods && !order.handedOverAt ? 'PAID' : order.state;
  const state = stateText({ ...order, state: shown, payment: order.atPickup ? 'at-pickup' : null }, language);
  const refundedOf = (id: string): number => order.lines?.find(({ itemId }) => itemId === id)?.refunded ?? 0;
  return (
    <li class={`card ${order.state.toLowerCase()}`}>
      <p class="when">{time(order.createdAt)}</p>
      <h2>{order.refund ? state : (cause ?? state)}</h2>
      {order.refund && cause && <p>{cause}</p>}
      <ul class="lines">
        {order.items.map(({ itemId, title, quantity, price }) => (
          <li key={itemId}>
            <span dir="auto">
              {quantity} × {title}{' '}
              {more && refundedOf(itemId) > 0 && <small>({more.refunded(refundedOf(itemId))})</small>}
            </span>
            <span>{formatMoney({ ...price, amount: price.amount * quantity }, language)}</span>
          </li>
        ))}
      </ul>
      <p class="total">
        <small title={order.id}>{order.reference ?? t.order(order.id.slice(-6))}</small>
        <strong>{formatMoney(order.amount, language)}</strong>
      </p>
      {order.state === 'ORDERED' && order.payBy && !order.atPickup && (
        <p class="pay-until">{t.payBy(time(order.payBy))}</p>
      )}
      {more && order.handedOverAt && <p class="parcel">{more.collected(time(order.handedOverAt))}</p>}
      {order.parcels?.map(({ number, state, carrier, trackingNumber }) => (
        <p key={number} class="parcel">
          {t.parcel[state]} <span dir="auto">{[carrier, trackingNumber].filter(Boolean).join(' ')}</span>
        </p>
      ))}
      {order.state === 'FULFILLED' && order.saleWithdrawn && <p class="notice">{t.kept}</p>}
      {order.state === 'FULFILLED' && <Codes orderId={order.id} client={client} />}
      <a class={`button ${order.state === 'ORDERED' ? 'primary' : ''}`} href={linkTo.sale(order.saleId)}>
        {order.state === 'ORDERED' && !order.atPickup ? t.pay(formatMoney(order.amount, language)) : t.toSale}
      </a>
    </li>
  );
}
