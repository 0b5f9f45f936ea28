import { buyerLanguage, type Payment, type Result, type Schemas } from '@floodgate/client';
import { homeUrl } from '@floodgate/pages';
import { returnAddress, saleOf } from './return-address.js';
import { outerWindow } from './returned-order.js';

interface Options {
  orderId: string;
  /** The gateway's address. */
  gateway: string;
  language: string;
  /** Called with the provider's address if the browser opens it only by a link. */
  onBlocked: (url: string) => void;
}

/** Starts a payment, and sends the buyer to its provider, who sends the buyer back to this page. */
export async function openProvider(
  start: (request: Schemas['PaymentRequest']) => Promise<Result<Payment>>,
  { orderId, gateway, language, onBlocked }: Options,
): Promise<Result<Payment>> {
  const payment = await start({ returnUrl: returnAddress(orderId, pageAddresses(orderId, gateway)), language });
  if (!payment.ok) return payment;
  const url = inLanguage(payment.value.redirectUrl, language);
  try {
    // Site builders put the element into a frame, and payment pages refuse frames.
    top!.location.href = url;
  } catch {
    if (!open(url)) onBlocked(url);
  }
  return payment;
}

/** The pages that can show the order, the best first: this one, and the sale in the storefront. */
function pageAddresses(orderId: string, gateway: string): string[] {
  const home = gateway ? `${gateway}/` : homeUrl();
  return [outerWindow().location.href, `${home}#/sale/${saleOf(orderId)}`];
}

/** The storefront's payment page cannot know the language of an element in a shop's page. A provider's address stays as it is. */
const inLanguage = (url: string, language: string): string =>
  /\/\?pay=[\w.~-]+$/.test(url) && language !== buyerLanguage() ? `${url}&lang=${language}` : url;
