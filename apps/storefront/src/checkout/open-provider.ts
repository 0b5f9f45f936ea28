import { buyerLanguage, type Schemas } from '@floodgate/client';
import { homeUrl } from '@floodgate/pages';
import { returnAddress, saleOf } from './return-address.js';
import { outerWindow } from './returned-order.js';

/** Asks the provider to send the buyer back to this page. */
export const paymentRequest = (orderId: string, gateway: string, language: string): Schemas['PaymentRequest'] => ({
  returnUrl: returnAddress(orderId, pageAddresses(orderId, gateway)),
  language,
});

/** @param onBlocked called with the provider's address if the browser opens it only by a link */
export function openProvider(redirectUrl: string, language: string, onBlocked: (url: string) => void): void {
  const url = inLanguage(redirectUrl, language);
  try {
    // Site builders put the element into a frame, and payment pages refuse frames.
    top!.location.href = url;
  } catch {
    if (!open(url)) onBlocked(url);
  }
}

/** The pages that can show the order, the best first: this one, and the sale in the storefront. */
function pageAddresses(orderId: string, gateway: string): string[] {
  const home = gateway ? `${gateway}/` : homeUrl();
  return [outerWindow().location.href, `${home}#/sale/${saleOf(orderId)}`];
}

/** The storefront's payment page cannot know the language of an element in a shop's page. A provider's address stays as it is. */
const inLanguage = (url: string, language: string): string =>
  /\/\?pay=[\w.~-]+$/.test(url) && language !== buyerLanguage() ? `${url}&lang=${language}` : url;
