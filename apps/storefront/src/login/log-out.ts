import type { LoginStore } from '@floodgate/pages';

/** The prefix of the keys under which this device keeps a recipient for one sale. */
export const saleRecipientPrefix = 'floodgate sale recipient ';

/** Logs the buyer out. The next user of this device finds no address, unless the buyer has asked to remember it. */
export function logOut(logins: LoginStore): void {
  for (const key of Object.keys(localStorage)) if (key.startsWith(saleRecipientPrefix)) localStorage.removeItem(key);
  logins.set(null);
}
