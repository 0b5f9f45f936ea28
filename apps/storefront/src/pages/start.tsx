import { finishLinkLogin, finishReturnedLogin, loadLaterTexts } from '@floodgate/pages';
import { render } from 'preact';
import { LinkHeader } from './link-header.js';
import { loginStoreOf } from '../login/logins.js';
import pageCss from '../look/page.css?inline';
import { styles } from '../look/styles.js';
import { routeOf } from './route.js';
import { Footer } from './shop-frame.js';
import { Storefront } from './storefront.js';
import { shownLanguage, startLanguage } from '../texts/page-language.js';

/** Reads a setting from index.html. The shop writes it there before it serves the files. */
const setting = (name: string): string =>
  document.querySelector<HTMLMetaElement>(`meta[name="floodgate-${name}"]`)?.content ?? '';

/** Shows the page that the address names. */
export async function startStorefront(): Promise<void> {
  const gateway = setting('gateway');
  const logins = loginStoreOf(gateway);
  const pageStyles = new CSSStyleSheet();
  pageStyles.replaceSync(pageCss);
  document.adoptedStyleSheets = [pageStyles, styles];
  // The list loads beside the texts, so that it costs no round trip of its own. index.html does the same for a sale.
  if (routeOf(location).page === 'sales') void import('./sale-list-page.js');
  await startLanguage();
  const payment = new URLSearchParams(location.search).get('pay');
  if (payment) {
    const [{ showPaymentPage }] = await Promise.all([import('../pay/pay-page.js'), loadLaterTexts()]);
    showPaymentPage(logins.client, payment, Footer);
  } else {
    await finishReturnedLogin(logins);
    const app = document.getElementById('app')!;
    const route = routeOf(location);
    const header = route.page === 'sale' && <LinkHeader logins={logins} saleId={route.saleId} />;
    // A login without a sale began at the buyer's orders.
    if ((await finishLinkLogin(logins, app, shownLanguage(), header)) && location.pathname === '/')
      location.replace('#/orders');
    render(<Storefront gateway={gateway} logins={logins} merchantId={setting('merchant') || undefined} />, app);
  }
}
