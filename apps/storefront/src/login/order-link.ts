import { createClient, type Client, type OrderRecipient } from '@floodgate/client';
import { deviceStorage, type LoginStore } from '@floodgate/pages';
import { createContext } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { logOut, orderLinksKey, savedHereKey } from './log-out.js';

/** The link in a winner's email, which opens one order without a login. */
export interface OrderLink {
  /** Sends the link's token instead of the login's. */
  client: Client;
  state: 'open' | 'logging-in' | 'expired';
  logIn: () => void;
  backToOrder: () => void;
}

/** Set around an order that is shown through its link. */
export const OrderLinkContext = createContext<OrderLink | null>(null);

const keptMax = 10;

/** Null if this browser has no link to the order. */
export function useOrderLink(logins: LoginStore, orderId: string | undefined): OrderLink | null {
  takeTokenFromUrl();
  const token = keptIn(orderLinksKey).find((one) => one.startsWith(`fgo_${orderId}.`));
  const [step, setStep] = useState<{ token: string; state: OrderLink['state'] }>();
  const { url } = logins.client;
  const onTokenRefused = (refused: string): void => setStep({ token: refused, state: 'expired' });
  const client = useMemo(() => token && createClient({ url, token: () => token, onTokenRefused }), [url, token]);
  if (!token || !client) return null;
  return {
    client,
    state: step?.token === token ? step.state : 'open',
    logIn: () => {
      // The order isn't this account's, or the page wouldn't be using the link.
      if (logins.isLoggedIn) logOut(logins);
      keep(orderLinksKey, token);
      setStep({ token, state: 'logging-in' });
    },
    backToOrder: () => setStep(undefined),
  };
}

/** A link saves an order's recipient only once, so the browser that did it needs no warning about it. */
export const noteSavedHere = (orderId: string): void => keep(savedHereKey, orderId);

/** When a link saved this recipient in another browser, which may be someone else's. */
export const savedElsewhereAt = (stored: OrderRecipient | null): string | undefined =>
  stored && !keptIn(savedHereKey).includes(stored.orderId) ? stored.savedThroughLinkAt : undefined;

/** Buyers share the page's URL, and payment providers get it as the return address, so the token must not stay in it. */
function takeTokenFromUrl(): void {
  const [parameter, token] = /&key=(fgo_[\w.-]*\w)/.exec(location.hash) ?? [];
  if (!parameter || !token) return;
  keep(orderLinksKey, token);
  history.replaceState(history.state, '', location.href.replace(parameter, ''));
}

const keptIn = (key: string): string[] => deviceStorage.getItem(key)?.split(' ') ?? [];

/** For all tabs, because a banking app often returns to a new one. */
function keep(key: string, value: string): void {
  deviceStorage.setItem(key, [...new Set([value, ...keptIn(key)])].slice(0, keptMax).join(' '));
}
