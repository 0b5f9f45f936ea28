import { createClient, type Client } from '@floodgate/client';

export type TokenSource = () => string | null | Promise<string | null>;

/** The login of a shop that shows a sale in its own page. The shop makes the tokens. */
export class ShopLogin {
  readonly client: Client;
  isLoggedIn = false;
  /** Whether the buyer wants to log in, and the shop's page has no response to that. */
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
function tokensFrom(url: string): TokenSource {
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

/** The login that the page around an element has set with `token` or `token-url`. Null: it has set none. */
export function shopLoginOf(element: HTMLElement, gateway: string, token: TokenSource | null): ShopLogin | null {
  const tokenUrl = element.getAttribute('token-url');
  const source = token ?? (tokenUrl === null ? null : tokensFrom(tokenUrl));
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
