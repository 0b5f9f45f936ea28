import { buyerLanguage, type Payment, type Result, type Schemas } from '@floodgate/client';

export { payWhenShown } from '../recipient/before-paying.js';

/** Starts a payment, and sends the buyer to its provider, who sends the buyer back to this page. */
export async function openProvider(
  start: (request: Schemas['PaymentRequest']) => Promise<Result<Payment>>,
  language: string,
): Promise<Result<Payment>> {
  const payment = await start({ returnUrl: location.href, language });
  if (payment.ok) location.assign(inLanguage(payment.value.redirectUrl, language));
  return payment;
}

/** The storefront's payment page cannot know the language of an element in a shop's page. A provider's address stays as it is. */
const inLanguage = (url: string, language: string): string =>
  /\/\?pay=[\w.~-]+$/.test(url) && language !== buyerLanguage() ? `${url}&lang=${language}` : url;
