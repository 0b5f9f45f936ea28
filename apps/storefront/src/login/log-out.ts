import { forgetPurchases } from '@floodgate/client';
import { deviceStorage, type LoginStore } from '@floodgate/pages';

/** The prefix of the keys under which this device keeps a recipient for one sale. */
export const saleRecipientPrefix = 'floodgate sale recipient ';

export const orderLinksKey = 'floodgate order links';
export const savedHereKey = 'floodgate order links saved here';

/** Logs the buyer out. The next user of this device finds no order link, and no address unless the buyer has asked to remember it. */
export function logOut(logins: LoginStore): void {
  for (const key of deviceStorage.keys()) if (key.startsWith(saleRecipientPrefix)) deviceStorage.removeItem(key);
  for (const key of [orderLinksKey, savedHereKey]) deviceStorage.removeItem(key);
  forgetPurchases(logins.client);
  logins.set(null);
}
