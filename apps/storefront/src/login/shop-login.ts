import { createClient, safeStore, renewalPauseMs, type Client } from '@floodgate/client';
import { fetchedTokens, type ShopTokens } from './shop-tokens.js';

export type TokenSource = ShopTokens['token'];

/** The login of a shop that shows a sale in its own page. The shop makes the tokens. */
export class ShopLogin {
  readonly client: Client;
  isLoggedIn = false;
  /** Whether the buyer wants to log in, and the shop's page has no response to that. */
  hasNoWay = false;
  /** Whether a login that appears now may come from another tab. */
  isForeign = false;
  private hasAsked = false;
  private refused: { token: string; untilMs: number } | undefined;
  private retrying: ReturnType<typeof setTimeout> | undefined;
  private readonly subscribers = new Set<() => void>();

  /** @param openLogin opens the shop's login, and returns whether there is one */
  constructor(
    url: string,
    private readonly tokens: ShopTokens,
    private readonly openLogin: () => boolean,
  ) {
    // A guest's request must survive the way to the shop's login even if `localStorage` is full.
    const storage = safeStore(
      () => localStorage,
      () => sessionStorage,
    );
    this.client = createClient({
      url,
      storage,
      token: () => this.token(),
      onTokenRefused: (token) => this.renew(token),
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

  private async token(): Promise<string | null> {
    try {
      const given = await this.tokens.token();
      const isRefused = given === this.refused?.token && performance.now() < this.refused.untilMs;
      this.saw(Boolean(given) && !isRefused);
      return isRefused ? null : given;
    } catch (error) {
      this.retrying ??= setTimeout(this.retry, renewalPauseMs.failed * (1 + Math.random() / 2));
      throw error;
    }
  }

  /** A guest's page sends no requests that need a token, so nothing else would find out that the shop answers again. */
  private readonly retry = (): void => {
    this.retrying = undefined;
    if (this.subscribers.size > 0) void this.client.account();
  };

  /** If the shop has no other token, the buyer counts as logged out, and the page offers the login. */
  private async renew(token: string): Promise<void> {
    await this.tokens.onTokenRefused?.(token);
    this.refused = { token, untilMs: performance.now() + renewalPauseMs.answered };
    await this.token();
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

/** The login that the page around an element has set with `token` or `token-url`. Null: it has set none. */
export function shopLoginOf(element: HTMLElement, gateway: string, token: TokenSource | null): ShopLogin | null {
  const tokenUrl = element.getAttribute('token-url');
  const source = token ? { token } : tokenUrl === null ? null : fetchedTokens(tokenUrl);
  return source && new ShopLogin(gateway, source, () => openLogin(element));
}

/** The page opens its login when it cancels the event. Otherwise the buyer goes to `login-url`. */
function openLogin(element: HTMLElement): boolean {
  const asked = new CustomEvent('floodgate-login', { bubbles: true, composed: true, cancelable: true });
  if (!element.dispatchEvent(asked)) return true;
  const url = element.getAttribute('login-url');
  if (url) location.assign(url.replace('{return}', encodeURIComponent(location.href)));
  else console.warn('Floodgate: a buyer wants to log in. Set login-url, or handle the event floodgate-login.');
  return Boolean(url);
}
