import type { Client } from '@floodgate/client';
import { loadSecondScript } from '../scripts/scripts.js';
import { loginStoreOf, type Logins } from './logins.js';
import { shopLoginOf, type TokenSource } from './shop-login.js';

/** The login of an element in a shop's own page: the shop's, or else the gateway's, whose emails lead back to this page. */
export function embeddedLoginOf(element: HTMLElement, gateway: string, token: TokenSource | null): Logins {
  return shopLoginOf(element, gateway, token) ?? Object.assign(loginStoreOf(gateway), { returnUrl });
}

/** The link needs the part after `#` for its secret, so it cannot return to a page that keeps its route there. */
const returnUrl = (): string | undefined =>
  /^#[/!]/.test(location.hash) ? undefined : (location.origin + location.pathname + location.search).slice(0, 2_048);

/** A shop's page may use `#login=` for itself. */
const saleInLink = (url: string): string | undefined => /#login=[\w-]+\.[\w-]{43}\S*&sale=([\w.~-]+)$/.exec(url)?.[1];

let received: string | null = null;

/** If the link of a login email has opened this page, takes its secret out of the URL at once, and selects the guest's choice. */
export async function receiveLoginLink(client: Client): Promise<void> {
  // A link that opens in the tab of its page changes only the part after `#`, which loads nothing.
  addEventListener('hashchange', ({ newURL }) => saleInLink(newURL) && location.reload());
  const { hash, pathname, search } = location;
  const saleId = saleInLink(hash);
  if (!saleId) return;
  history.replaceState(history.state, '', pathname + search);
  received = hash;
  (await loadSecondScript()).selectLinkedItems(client, saleId, hash);
}

/** Returns the link only once, so that a page with several sales asks once. */
export function takeLoginLink(): string | null {
  const link = received;
  received = null;
  return link;
}
