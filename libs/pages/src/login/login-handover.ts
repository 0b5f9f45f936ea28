import type { ReservationItem, Schemas } from '@floodgate/client';
import type { LoginStore } from './login-store.js';
import { PendingLoginStore } from './mail-login-pending.js';

const request = 'floodgate-login-request';

/**
 * Opens a shop's page, and gives it the login when it asks. Anybody can choose that page for anybody's link, and it may redirect. So the
 * URL holds only the selection, and the login travels in a message, which the browser delivers to no other origin.
 */
export function handOverLogin(
  login: Schemas['MailLogin'],
  page: string,
  saleId: string,
  items: readonly ReservationItem[],
): void {
  const { origin } = new URL(page);
  const selection = items.map(({ itemId, quantity }) => `/${itemId}:${quantity}`).join('');
  const tab = open(`${page}#login=floodgate${selection}&sale=${saleId}`);
  const answer = (event: MessageEvent): void => {
    if (event.source !== tab || event.origin !== origin || event.data !== request) return;
    removeEventListener('message', answer);
    tab?.postMessage(login, origin);
  };
  addEventListener('message', answer);
}

/** Asks the storefront that has opened this page for its login. */
export function takeOverLogin(logins: LoginStore, storefrontOrigin: string): void {
  const storefront = window.opener as Window | null;
  addEventListener('message', ({ source, origin, data }: MessageEvent<Schemas['MailLogin']>) => {
    if (source === storefront && origin === storefrontOrigin) new PendingLoginStore(logins).finish(data);
  });
  storefront?.postMessage(request, storefrontOrigin);
}
