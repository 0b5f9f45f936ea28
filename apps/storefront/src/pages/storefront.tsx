import { LanguageContext, useLater, useFirstViewPart, type LoginStore } from '@floodgate/pages';
import { h, type JSX, type RefObject } from 'preact';
import { useCallback, useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { useMailLanguage } from '../login/mail-language.js';
import { useShopPage } from '../look/use-shop-page.js';
import { useAccount } from '../login/use-account.js';
import type { SaleSteps } from '../sale/sale-steps.js';
import { usePageLanguage } from '../texts/page-language.js';
import { useWords } from '../texts/words.js';
import { useRoute } from './route.js';
import type { ShownActivity } from './sessions.js';
import { Footer, Header, type Shop } from './shop-frame.js';

interface StorefrontProps {
  /** The gateway's address, as index.html has it. */
  gateway: string;
  logins: LoginStore;
  /** Lists only the sales of this merchant. */
  merchantId: string | undefined;
}

const noChange = (): void => {};

/** The header, and the page that the address names. */
export function Storefront(props: StorefrontProps): JSX.Element {
  return (
    <LanguageContext.Provider value={usePageLanguage()}>
      <Page {...props} />
    </LanguageContext.Provider>
  );
}

/** After a click on a link, the new page is shown from its top. It gets the focus, for keyboards and screen readers. */
function useFocusOfNewPage(place: string, texts: object): RefObject<HTMLElement | null> {
  const main = useRef<HTMLElement>(null);
  const firstPlace = useRef(place);
  useEffect(() => {
    if (place !== firstPlace.current) {
      scrollTo(0, 0);
      // The browser would scroll the shop's header out of view.
      main.current?.focus({ preventScroll: true });
    }
    firstPlace.current = '';
  }, [place, texts]);
  return main;
}

/** Loads `<floodgate-sale>` when a sale is shown first. It is half of the code, and the other pages do not need it. */
function useSaleElement(isNeeded: boolean, gateway: string): void {
  const element = useFirstViewPart(isNeeded, () => import('../sale/sale-element.js'));
  useLayoutEffect(() => element?.defineSaleElement(gateway), [element !== null]);
}

function Page({ gateway, logins, merchantId }: StorefrontProps): JSX.Element {
  const { t, language } = useWords();
  const route = useRoute();
  const account = useAccount(logins, noChange, null);
  useMailLanguage(logins.client, account);
  const place = JSON.stringify(route);
  const main = useFocusOfNewPage(place, t);
  // Undefined until a page has said whose it is.
  const [owner, setOwner] = useState<{ shop: Shop | undefined }>();
  const shop = owner?.shop;
  const setShop = useCallback((known: Shop | undefined) => setOwner({ shop: known }), []);
  const [activity, setActivity] = useState<ShownActivity | null>(null);
  const sessions = useLater(route.page === 'activity' || activity !== null, () => import('./sessions.js'));
  const list = useLater(route.page === 'sales', () => import('./sale-list-page.js'));
  const orders = useLater(route.page === 'orders', () => import('./orders-page.js'));
  const missing = useLater(route.page === 'missing', () => import('./missing-page.js'));
  useSaleElement(route.page === 'sale', gateway);
  const isLoading = !owner && route.page === 'sale';
  useShopPage(shop, logins.client.url, isLoading);
  const title = [route.page === 'orders' ? t.myOrders : t.sales, shop?.name].filter(Boolean).join(' · ');
  // The page of a sale sends its own title as soon as it knows it, and the shop at the same time.
  useEffect(() => {
    document.title = title;
  }, [place, route.page === 'sale' ? t : title]);
  const showSale = ({ detail }: CustomEvent<SaleSteps['shown']>): void => {
    const { activityId: id, activityTitle = '' } = detail;
    setActivity(id !== undefined && route.page === 'sale' ? { id, title: activityTitle, saleId: route.saleId } : null);
    document.title = [detail.title, detail.shop?.name].filter(Boolean).join(' · ');
    setShop(detail.shop);
  };
  return (
    <>
      <button class="skip" onClick={() => main.current?.focus()}>
        {t.skip}
      </button>
      <Header logins={logins} shop={shop} page={route.page} isLoading={isLoading} />
      <main ref={main} tabIndex={-1}>
        {route.page === 'sales' && list && (
          <list.SaleListPage client={logins.client} merchantId={merchantId} onShop={setShop} />
        )}
        {route.page === 'activity' && sessions && (
          <sessions.ActivityPage client={logins.client} activityId={route.activityId} />
        )}
        {route.page === 'sale' && activity && (
          <div class="sessions-place">
            {sessions && (
              <sessions.Sessions key={activity.id} client={logins.client} activity={activity} saleId={route.saleId} />
            )}
          </div>
        )}
        {route.page === 'sale' &&
          h('floodgate-sale', { sale: route.saleId, lang: language, 'onfloodgate-shown': showSale })}
        {route.page === 'orders' && orders && (
          <orders.OrdersPage
            orderId={route.orderId}
            logins={logins}
            isLoggedIn={logins.isLoggedIn}
            merchantId={merchantId}
            onShop={setShop}
          />
        )}
        {route.page === 'missing' && missing && <missing.MissingPage />}
      </main>
      <Footer shop={shop} />
    </>
  );
}
