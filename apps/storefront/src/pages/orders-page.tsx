import { describeState } from '@floodgate/client';
import { LoginForm, SaleContext, type LoginStore } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { useWords } from '../texts/words.js';
import { forgetReturn, returnedOrder } from '../checkout/returned-order.js';
import { OrderLinkContext, useOrderLink } from '../login/order-link.js';
import { useOrderLinkTexts } from '../login/order-link-texts.js';
import { OrderedAtShop } from '../login/ordered-at-shop.js';
import { LogOutEverywhere } from './log-out-everywhere.js';
import { useCardTexts } from '../sale/reservation/order-card-texts.js';
import { Orders } from './order-list.js';
import { ownerOf, useListedShop, useSalesOf, type SaleDescription } from './order-sales.js';
import { linkTo } from './route.js';
import type { Owner } from './shop-frame.js';

interface Props {
  /** The page shows only this order. */
  orderId: string | undefined;
  logins: LoginStore;
  isLoggedIn: boolean;
  /** The storefront lists only the sales of this merchant. */
  merchantId: string | undefined;
  /** Called with the shop's profile if the page is about one shop. */
  onOwner: (owner: Owner) => void;
}

/** The buyer's orders in all sales, newest first, or the one to which a mail links. */
export function OrdersPage({ orderId, logins, isLoggedIn, merchantId, onOwner }: Props): JSX.Element {
  const { t, language } = useWords();
  const { yourOrder, logInToSeeOne, allOrders } = useCardTexts();
  const [sales, setSales] = useState<SaleDescription[] | null>(null);
  const { expired, back } = useOrderLinkTexts();
  const link = useOrderLink(logins, orderId);
  const linked =
    link?.state === 'open' ? (
      <OrderLinkContext.Provider value={link}>
        <Orders key={orderId} client={link.client} orderId={orderId} onSales={setSales} />
      </OrderLinkContext.Provider>
    ) : null;
  const hasAccess = isLoggedIn || linked !== null;
  // An order's id begins with the sale's id. So the page can show the shop to a guest who has not logged in yet.
  const named = useMemo(
    () => (orderId && !isLoggedIn ? [{ saleId: orderId.split('.', 1)[0]! }] : null),
    [orderId, isLoggedIn],
  );
  const ownSale = useSalesOf(logins.client, named).get(named?.[0]?.saleId ?? '');
  const listed = useListedShop(logins.client, merchantId, !named && (!isLoggedIn || sales?.length === 0));
  const owner = ownSale ?? ownerOf(sales ?? []) ?? listed;
  const orderNumber = returnedOrder();
  const returned =
    orderNumber &&
    describeState({ name: 'returned', orderNumber, action: 'log-in', place: null, sale: null, chosen: [] }, language);
  useEffect(() => void (hasAccess && forgetReturn()), [hasAccess]);
  const reason = link?.state === 'expired' ? expired : orderId ? logInToSeeOne : t.logInToSee;
  useEffect(() => void (owner?.shop && onOwner(owner)), [owner]);
  return (
    <>
      <h1 class={orderId && hasAccess ? 'unseen' : ''}>{orderId ? yourOrder : t.myOrders}</h1>
      {isLoggedIn ? (
        <Orders
          key={`${logins.current?.name} ${orderId}`}
          client={logins.client}
          orderId={orderId}
          onSales={setSales}
          fallback={linked}
        />
      ) : (
        (linked ?? (
          <SaleContext.Provider value={ownSale?.id ?? null}>
            <LoginForm logins={logins} reason={returned ? `${returned.sentence} ${returned.details}` : reason} />
            {orderId && <OrderedAtShop />}
          </SaleContext.Provider>
        ))
      )}
      {!isLoggedIn && link?.state === 'logging-in' && (
        <p class="more">
          <button class="link" onClick={link.backToOrder}>
            {back}
          </button>
        </p>
      )}
      {isLoggedIn && orderId && (
        <p class="more">
          <a href={linkTo.orders}>{allOrders}</a>
        </p>
      )}
      {isLoggedIn && sales && <LogOutEverywhere logins={logins} />}
    </>
  );
}
