import { itemsInLoginLink, openPurchase, type Client } from '@floodgate/client';
import { tabStorage } from '@floodgate/pages';

/** An email app often opens the login link in a browser that knows nothing of the guest's choice, so the link carries it. */
export function selectLinkedItems(client: Client, saleId: string, link = location.hash): void {
  const items = itemsInLoginLink(link);
  if (items.length > 0) openPurchase(client, saleId, { tabStorage }).choose(items);
}
