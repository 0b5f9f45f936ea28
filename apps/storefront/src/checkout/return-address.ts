import { orderNumber } from '@floodgate/client';

/** Its value is the sale's id and the order's number. The order's id stays out of addresses, because it collects a pickup. */
export const parameter = 'floodgate-order';
const lengthMax = 2_048;
/** What RFC 3986 forbids in an address, but browsers leave there. */
const forbidden = /[^\w\-.~:/?@!$&'()*+,;=%]|%(?![\da-f]{2})/giu;

export const saleOf = (orderId: string): string => orderId.split('.', 1)[0]!;

/** The address to which a provider sends the buyer back. @param pages the first that makes a valid address is taken */
export function returnAddress(orderId: string, pages: readonly string[]): string {
  const escaped = (part: string): string => part.replace(forbidden, encodeURIComponent);
  const addresses = pages.map((page) => {
    const { origin, pathname, search, hash } = new URL(page);
    const query = [...otherParameters(search), `${parameter}=${saleOf(orderId)}.${orderNumber(orderId)}`].join('&');
    return origin + escaped(`${pathname}?${query}`) + (hash && `#${escaped(hash.slice(1))}`);
  });
  return (
    addresses.find((address, at) => pages[at]!.startsWith('http') && address.length <= lengthMax) ?? addresses.at(-1)!
  );
}

/** They stay as they are written, because `URLSearchParams` would spell them anew. */
export const otherParameters = (search: string, name = parameter): string[] =>
  search
    .slice(1)
    .split('&')
    .filter((one) => one && !one.startsWith(`${name}=`));
