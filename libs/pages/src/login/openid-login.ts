import type { Client } from '@floodgate/client';
import { ErrorResponse, UserManager, type StateStore, type User } from 'oidc-client-ts';
import { homeUrl } from '../home.js';
import type { Login, LoginOffer } from './login.js';
import { deviceStorage } from '../storage.js';

/** What this file needs of the LoginStore. */
type Logins = { area: string; client: Client };

const temporaryErrors = new Set<unknown>(['server_error', 'temporarily_unavailable', 'too_many_requests', 'slow_down']);

/** Sends somebody from this page to the identity provider. @param mustAsk also if this browser is logged in there already */
export async function startLogin(logins: Logins, offer: LoginOffer, mustAsk = false): Promise<void> {
  const state = location.origin + location.pathname + location.hash;
  await managerOf(logins, offer).signinRedirect({ state, ...(mustAsk ? { prompt: 'login' } : {}) });
}

/** Reads the result of the login from the page's address, and returns to the page where the login began. */
export async function finishLogin(logins: Logins, offer: LoginOffer): Promise<Login> {
  try {
    const user = await managerOf(logins, offer).signinRedirectCallback();
    history.replaceState(null, '', new URL(typeof user.state === 'string' ? user.state : '', homeUrl()));
    return loginOf(user, logins.client.clock.now());
  } catch (error) {
    history.replaceState(null, '', location.pathname);
    throw error;
  }
}

/** Null if the provider wants a new login. Rejects if it is unreachable or overloaded. */
export async function renewLogin(logins: Logins, offer: LoginOffer): Promise<Login | null> {
  const manager = managerOf(logins, offer);
  const user = await manager.getUser();
  if (!user?.refresh_token) return null;
  return manager.signinSilent().then(
    (renewed) => renewed && loginOf(renewed, logins.client.clock.now()),
    (error: unknown) => {
      if (error instanceof ErrorResponse && !temporaryErrors.has(error.error)) return null;
      throw error;
    },
  );
}

function managerOf({ area }: Logins, { issuer = '', clientId = '', scope = 'openid' }: LoginOffer): UserManager {
  return new UserManager({
    authority: issuer,
    client_id: clientId,
    scope,
    // Providers accept only the registered address. `state` keeps the path of a sale and the part after `#`.
    redirect_uri: homeUrl(),
    userStore: storeWith(`${area}oidc.`),
    stateStore: storeWith('oidc.'),
    // Once the token has expired, every request of the page waits for its renewal.
    requestTimeoutInSeconds: 10,
    automaticSilentRenew: false,
    monitorSession: false,
  });
}

function storeWith(prefix: string): StateStore {
  return {
    get: async (key) => deviceStorage.getItem(prefix + key),
    set: async (key, value) => deviceStorage.setItem(prefix + key, value),
    remove: async (key) => {
      const value = deviceStorage.getItem(prefix + key);
      deviceStorage.removeItem(prefix + key);
      return value;
    },
    getAllKeys: async () =>
      deviceStorage.keys().flatMap((key) => (key.startsWith(prefix) ? key.slice(prefix.length) : [])),
  };
}

function loginOf(user: User, nowMs: number): Login {
  const { name, preferred_username: username, email } = user.profile;
  // Some providers issue access tokens that only they can read. Then the gateway gets the ID token.
  const isReadable = user.access_token.split('.').length === 3;
  return {
    token: isReadable ? user.access_token : (user.id_token ?? ''),
    name: name ?? username ?? email ?? user.profile.sub,
    // Not `expires_at`: it was made with this device's clock, which may be wrong.
    expiresAtMs: nowMs + (user.expires_in ?? 3_600) * 1_000,
    isRenewable: Boolean(user.refresh_token),
  };
}
