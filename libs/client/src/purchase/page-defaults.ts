import type { Schemas } from '../types.js';

/** What RFC 3986 forbids in a URL, but browsers leave there. */
const forbidden = /[^\w\-.~:/?@!$&'()*+,;=%]|%(?![\da-f]{2})/giu;

/** Asks the provider to send the buyer back to the current page, if there is one. */
export function returnHere(): Schemas['PaymentRequest'] {
  if (typeof location === 'undefined' || !location.origin.startsWith('http')) return {};
  const { origin, pathname, search, hash } = location;
  const escaped = (part: string): string => part.replace(forbidden, encodeURIComponent);
  return { returnUrl: origin + escaped(pathname + search) + (hash && `#${escaped(hash.slice(1))}`) };
}

export function redirect(url: string): void {
  if (typeof location === 'undefined') missing('the option onRedirect');
  location.assign(url);
}

export function missing(what: string): never {
  throw new TypeError(`This step of the purchase needs ${what}.`);
}
