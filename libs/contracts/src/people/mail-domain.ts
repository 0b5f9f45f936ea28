/** What follows the last `@` of an address or account ID, in lower case. */
export function mailDomainOf(address: string): string | null {
  const at = address.lastIndexOf('@');
  return at < 0 ? null : address.slice(at + 1).toLowerCase();
}

/** Whether someone meant many accounts, as in `*@shop.example` or `@shop.example`. Account IDs are always compared literally. */
export const looksLikePattern = (accountId: string): boolean => /^%?@.+\.|^\*|\*$|\*@|@.*\*/.test(accountId);
