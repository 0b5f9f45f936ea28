/**
 * The sale's page, for a buyer who is in its queue. If they open it without a login, the storefront and the embedded element ask for one
 * instead of inviting them to join again. The parameter holds no secret and nothing personal.
 */
export function entryLink(saleLink: string, saleId: string): string {
  const url = new URL(saleLink);
  url.search += `${url.search && '&'}floodgate-entry=${saleId}`;
  return url.href;
}
