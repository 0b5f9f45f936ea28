import { createClient, type Client } from '@floodgate/client';
import { LoginStore } from '@floodgate/pages';
import { tellLanguage } from './mail-language.js';

/** Knows whether a buyer is logged in, and has the client that sends this buyer's requests. */
export type Logins = LoginStore | ShopLogin;

export type TokenSource = () => string | null | Promise<string | null>;

/** The login of a shop that shows a sale in its own page. The shop makes the tokens. */
export class ShopLogin {
  readonly client: Client;
  isLoggedIn = false;
  /** Whether the buyer wants to log in, and the shop's page has no answer to that. */
  hasNoWay = false;
  /** Whether a login that appears now may come from another tab. */
  isForeign = false;
  private hasAsked = false;
  private readonly subscribers = new Set<() => void>();

  /** @param openLogin opens the shop's login, and returns whether there is one */
  constructor(
    url: string,
    token: TokenSource,
    private readonly openLogin: () => boolean,
  ) {
    this.client = createClient({
      url,
      token: async () => {
        const given = await token();
        this.saw(Boolean(given));
        return given;
      },
    });
  }

  readonly ask = (): void => {
    this.hasAsked = true;
    this.isForeign = false;
    this.hasNoWay = !this.openLogin();
    this.changed();
  };

  /** Calls back after each login and logout. @returns stop */
  subscribe(callback: () => void): () => void {
    this.subscribers.add(callback);
    return () => void this.subscribers.delete(callback);
  }

  private saw(isLoggedIn: boolean): void {
    if (!isLoggedIn && !this.hasAsked) this.isForeign = true;
    if (isLoggedIn === this.isLoggedIn) return;
    this.isLoggedIn = isLoggedIn;
    this.hasAsked = false;
    this.changed();
  }

  private changed(): void {
    for (const callback of this.subscribers) callback();
  }
}

/**
 * Fetches tokens from the shop's server, which knows the buyer by its cookie, and keeps each until a minute before its end.
 */
export function tokensFrom(url: string): TokenSource {
  let known: { token: string | null; untilMs: number } | undefined;
  return async () => {
    if (known && performance.now() < known.untilMs) return known.token;
    const response = await fetch(url, { method: 'POST', credentials: 'same-origin' });
    const { token = null, expiresInSeconds = 60 } = response.ok
      ? ((await response.json()) as { token?: string; expiresInSeconds?: number })
      : {};
    known = { token, untilMs: performance.now() + Math.max(10, expiresInSeconds - 60) * 1_000 };
    return token;
  };
}

const ownLoginKey = 'floodgate own login';

/** Whether the buyer has logged in in this tab. Only then does a press from before the login continue. */
export const isOwnLogin = (logins: Logins): boolean =>
  logins instanceof ShopLogin ? !logins.isForeign : sessionStorage.getItem(ownLoginKey) === logins.current?.name;

const stores = new Map<string, LoginStore>();

/** The login that the gateway offers, shared by everything on a page. */
export function loginStoreOf(url: string): LoginStore {
  const store: LoginStore =
    stores.get(url) ??
    new LoginStore(url, '', (client) => {
      sessionStorage.setItem(ownLoginKey, store.current?.name ?? '');
      void tellLanguage(client);
    });
  stores.set(url, store);
  return store;
}
