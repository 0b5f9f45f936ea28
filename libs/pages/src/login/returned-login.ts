import type { LoginStore } from './login-store.js';
import { deviceStorage } from '../storage.js';

/** Finishes the login if the identity provider has just sent somebody back to this page. */
export async function finishReturnedLogin(logins: LoginStore): Promise<void> {
  const query = new URLSearchParams(location.search);
  const state = query.get('state');
  // A shop's page may have its own login, which returns with the same parameters. Only our login has stored its state under this key.
  if (!state || !(query.has('code') || query.has('error')) || !deviceStorage.getItem(`oidc.${state}`)) return;
  const [offer, { finishLogin }] = await Promise.all([logins.howToLogIn(), import('./openid-login.js')]);
  await logins.client.clock.sync();
  if (!offer.ok) return;
  try {
    logins.set(await finishLogin(logins, offer.value));
  } catch (error) {
    console.warn('The login was not finished, so the page offers it again.', error);
  }
}
