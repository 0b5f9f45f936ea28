import { loadSecondScript } from '../scripts/scripts.js';
import { loginStoreOf, type Logins } from './logins.js';
import { shopLoginOf, type TokenSource } from './shop-login.js';

/** The login of an element in a shop's own page: the shop's, or else the gateway's, whose emails lead back to this page. */
export function embeddedLoginOf(element: HTMLElement, gateway: string, token: TokenSource | null): Logins {
  return shopLoginOf(element, gateway, token) ?? Object.assign(loginStoreOf(gateway), { returnUrl });
}

/** The way back needs the part after `#`, so it cannot lead to a page that keeps its route there. */
const returnUrl = (): string | undefined =>
  /^#[/!]/.test(location.hash) ? undefined : (location.origin + location.pathname + location.search).slice(0, 2_048);

/** If the storefront has opened this page after a login by link, selects the guest's choice and takes over the login. */
export async function continueLinkLogin(gateway: string): Promise<void> {
  const { hash, pathname, search } = location;
  const saleId = /^#login=floodgate\S*&sale=([\w.~-]+)$/.exec(hash)?.[1];
  if (!saleId) return;
  history.replaceState(history.state, '', pathname + search);
  const { selectLinkedItems, takeOverLogin } = await loadSecondScript();
  const logins = loginStoreOf(gateway);
  selectLinkedItems(logins.client, saleId, hash);
  takeOverLogin(logins, gateway);
}
