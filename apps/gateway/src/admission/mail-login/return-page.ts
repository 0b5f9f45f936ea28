import { unescape } from 'node:querystring';

/** Words between slashes. Without dots, colons and double slashes, a path cannot spell another address. */
const plainPath = /^(?:\/[\p{L}\p{M}\p{Nd}_~-]+)*(?:\/|\.(?:html?|php|aspx?))?$/u;
const plainWord = /^[\w-]{0,40}$/;

/**
 * The shop's page that a login link may open, or undefined for the storefront. Anybody can request a link for any address, and a browser
 * takes the link's secret along through redirects. So the origin must be one that the operator has listed, and the rest must not be able
 * to name a target for a redirect on that origin.
 */
export function returnPageOf(returnUrl: string | undefined, origins: readonly string[]): string | undefined {
  const url = URL.parse(returnUrl ?? '');
  if (!url || !/^https?:$/.test(url.protocol)) return undefined;
  if (!origins.includes(url.origin)) return undefined;
  if (!plainPath.test(unescape(url.pathname))) return undefined;
  const query = new URLSearchParams([...url.searchParams].filter((pair) => pair.every((one) => plainWord.test(one))));
  return url.origin + url.pathname + (query.size > 0 ? `?${query.toString()}` : '');
}
