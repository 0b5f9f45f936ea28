import { unfinishedSales, type Client } from '@floodgate/client';
import { LanguageContext, type LoginStore } from '@floodgate/pages';
import { h, type JSX, type RefObject } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { useMailLanguage } from '../login/mail-language.js';
import { useShopPage } from '../look/use-shop-page.js';
import { useAccount } from '../login/use-account.js';
import type { SaleSteps } from '../sale/sale-steps.js';
import { StillLoading } from '../sale/outdated-banner.js';
import { useSalesScript, useSecondScript } from '../scripts/scripts.js';
import { usePageLanguage } from '../texts/page-language.js';
import { useWords } from '../texts/words.js';
import { linkTo, useRoute, type Route } from './route.js';
import type { ShownActivity } from './sessions/session-links.js';
import { Footer, Header, type Owner } from './shop-frame.js';

interface StorefrontProps {
  logins: LoginStore;
  /** Lists only the sales of this merchant. */
  merchantId: string | undefined;
}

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

/** The sale of the address, and those whose requests go on meanwhile. One stays until the buyer has seen its page again. */
function useOpenSales(client: Client, shown: string | null, account: string | null | undefined): string[] {
  const away = useMemo(() => new Set<string>(), [account]);
  for (const saleId of account ? unfinishedSales(client) : []) away.add(saleId);
  if (shown) away.delete(shown);
  return shown ? [...away, shown] : [...away];
}

function Page({ logins, merchantId }: StorefrontProps): JSX.Element {
  const { t, language } = useWords();
  const route = useRoute();
  const account = useAccount(logins, null);
  useMailLanguage(logins.client, account);
  // The sale's element moves the focus between its products itself.
  const place = JSON.stringify({ ...route, productId: null });
  const main = useFocusOfNewPage(place, t);
  // Undefined until a page has said whose it is.
  const [owner, setOwner] = useState<Owner>();
  const shop = owner?.shop;
  const [activity, setActivity] = useState<ShownActivity | null>(null);
  const lists = useSalesScript(!!activity);
  const shownSale = route.page === 'sale' ? route.saleId : null;
  const sales = useOpenSales(logins.client, shownSale, account);
  const isLoading = !owner && route.page === 'sale';
  useShopPage(shop, logins.client.url, isLoading);
  const title = [route.page === 'orders' ? t.myOrders : t.sales, shop?.name].filter(Boolean).join(' · ');
  // The page of a sale sends its own title as soon as it knows it, and the shop at the same time.
  useLayoutEffect(() => {
    document.title = title;
  }, [place, route.page === 'sale' || title]);
  const showSale = ({ detail }: CustomEvent<SaleSteps['shown']>): void => {
    const { activityId: id, activityTitle = '' } = detail;
    setActivity(id !== undefined && route.page === 'sale' ? { id, title: activityTitle, saleId: route.saleId } : null);
    document.title = [detail.title, detail.shop?.name].filter(Boolean).join(' · ');
    setOwner(detail);
  };
  return (
    <>
      <button class="skip" onClick={() => main.current?.focus()}>
        {t.skip}
      </button>
      <Header logins={logins} owner={owner} page={route.page} isLoading={isLoading} />
      <main ref={main} tabIndex={-1}>
        {shownSale && activity && (
          <div class="sessions-place">
            {lists && (
              <lists.StorefrontSessions
                key={activity.id}
                client={logins.client}
                activity={activity}
                saleId={shownSale}
              />
            )}
          </div>
        )}
        {sales.map((sale) =>
          h('floodgate-sale', {
            key: sale,
            sale,
            lang: language,
            'data-link': linkTo.sale(sale),
            ...(route.page === 'sale' && sale === shownSale
              ? { product: route.productId }
              : { 'data-away-from': linkTo.sale(sale) }),
            'onfloodgate-shown': showSale,
          }),
        )}
        {route.page !== 'sale' && (
          <OtherPage route={route} logins={logins} merchantId={merchantId} onOwner={setOwner} />
        )}
      </main>
      <Footer shop={shop} />
    </>
  );
}

interface OtherPageProps extends StorefrontProps {
  route: Exclude<Route, { page: 'sale' }>;
  onOwner: (owner: Owner) => void;
}

/** Every page except that of a sale. */
function OtherPage({ route, logins, merchantId, onOwner }: OtherPageProps): JSX.Element {
  const { client, isLoggedIn } = logins;
  const isList = route.page === 'sales' || route.page === 'activity';
  const lists = useSalesScript(isList);
  const second = useSecondScript(!isList);
  if (isList) {
    if (!lists) return <StillLoading />;
    if (route.page === 'activity') return <lists.ActivityPage client={client} activityId={route.activityId} />;
    const listed = merchantId ?? route.merchantId;
    return <lists.SaleListPage key={listed} client={client} merchantId={listed} onOwner={onOwner} />;
  }
  if (!second) return <StillLoading />;
  if (route.page === 'missing') return <second.MissingPage />;
  return (
    <second.OrdersPage
      orderId={route.orderId}
      logins={logins}
      isLoggedIn={isLoggedIn}
      merchantId={merchantId}
      onOwner={onOwner}
    />
  );
}
