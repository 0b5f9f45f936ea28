import { LoginStore, tabStorage } from '@floodgate/pages';
import { sendLanguage } from './mail-language.js';
import type { ShopLogin } from './shop-login.js';

/** Knows whether a buyer is logged in, and has the client that sends this buyer's requests. */
export type Logins = LoginStore | ShopLogin;

/** Only a shop's own page loads the class, so the storefront cannot ask with `instanceof`. */
export const isShopLogin = (logins: Logins): logins is ShopLogin => !(logins instanceof LoginStore);

const ownLoginKey = 'floodgate own login';

/** Whether the buyer has logged in in this tab. Only then does a press from before the login continue. */
export const isOwnLogin = (logins: Logins): boolean =>
  isShopLogin(logins) ? !logins.isForeign : tabStorage.getItem(ownLoginKey) === logins.current?.name;

const stores = new Map<string, LoginStore>();

/** The login that the gateway offers, shared by everything on a page. */
export function loginStoreOf(url: string): LoginStore {
  const store: LoginStore =
    stores.get(url) ??
    new LoginStore(url, '', (client) => {
      tabStorage.setItem(ownLoginKey, store.current?.name ?? '');
      void sendLanguage(client);
    });
  stores.set(url, store);
  return store;
}
