import { fetchedLogin, tokenRenewal } from '@floodgate/client';

/** Where the tokens of a shop come from. Both functions throw if the shop cannot say whether the buyer is logged in. */
export interface ShopTokens {
  /** The buyer's token, or null without a login. */
  token: () => string | null | Promise<string | null>;
  /** Tries to replace a token that the gateway has refused. */
  onTokenRefused?(refused: string): Promise<void>;
}

const timeoutMs = 5_000;

/** Fetches tokens from the shop's server, which knows the buyer by its cookie. */
export const fetchedTokens = (url: string): ShopTokens => tokenRenewal(fetchedLogin(() => fetchToken(url)));

async function fetchToken(url: string): Promise<{ token: string; expiresInSeconds: number } | null> {
  // Safari 15 has no `AbortSignal.timeout`.
  const late = new AbortController();
  setTimeout(() => late.abort(), timeoutMs);
  const response = await fetch(url, { method: 'POST', credentials: 'same-origin', signal: late.signal });
  const { ok, status, redirected, headers } = response;
  if (status >= 500 || status === 408 || status === 429) throw new Error(`token-url has answered ${status}`);
  const isLoginPage = redirected && headers.get('content-type')?.includes('html');
  if (!ok || status === 204 || isLoginPage) return null;
  const { token, expiresInSeconds = 60 } = (await response.json()) as { token?: string; expiresInSeconds?: number };
  return token ? { token, expiresInSeconds } : null;
}
