import { finishReturnedLogin, isOpenedByLoginLink, LanguageContext } from '@floodgate/pages';
import { render } from 'preact';
import { laterScripts } from './later-scripts.js';
import { loginStoreOf } from '../login/logins.js';
import pageCss from '../look/page.css?inline';
import { styles } from '../look/styles.js';
import { routeOf } from './route.js';
import { Footer } from './shop-frame.js';
import { Storefront } from './storefront.js';
import { shownLanguage, startLanguage } from '../texts/page-language.js';
import { StillLoading } from '../sale/outdated-banner.js';
import { defineSaleElement } from '../sale/sale-element.js';
import { loadSecondScript, provideScripts } from '../scripts/scripts.js';

/** Reads a setting from index.html. The shop writes it there before it serves the files. */
const setting = (name: string): string =>
  document.querySelector<HTMLMetaElement>(`meta[name="floodgate-${name}"]`)?.content ?? '';

/** Shows the page that the address names. */
export async function startStorefront(): Promise<void> {
  provideScripts(laterScripts);
  const gateway = setting('gateway');
  const logins = loginStoreOf(gateway);
  const pageStyles = new CSSStyleSheet();
  pageStyles.replaceSync(pageCss);
  document.adoptedStyleSheets = [pageStyles, styles!];
  startLanguage();
  const app = document.getElementById('app')!;
  const payment = new URLSearchParams(location.search).get('pay');
  if (payment) return (await secondScriptFor(app)).showPaymentPage(logins.client, payment, Footer);
  await finishReturnedLogin(logins);
  if (isOpenedByLoginLink()) {
    const route = routeOf(location);
    const { LinkHeader, selectLinkedItems, showLoginLink } = await secondScriptFor(app);
    if (route.page === 'sale') selectLinkedItems(logins.client, route.saleId);
    const header = route.page === 'sale' && <LinkHeader logins={logins} saleId={route.saleId} />;
    await showLoginLink(logins, app, shownLanguage(), header, route.page === 'sale' ? route.saleId : undefined);
    // A login without a sale began at the buyer's orders.
    if (location.pathname === '/') location.replace('#/orders');
  }
  defineSaleElement(gateway);
  render(<Storefront logins={logins} merchantId={setting('merchant') || undefined} />, app);
}

/** For a page that can show nothing without the second script. */
async function secondScriptFor(app: HTMLElement): ReturnType<typeof loadSecondScript> {
  render(
    <LanguageContext.Provider value={shownLanguage()}>
      <StillLoading />
    </LanguageContext.Provider>,
    app,
  );
  const second = await loadSecondScript();
  render(null, app);
  return second;
}
