import type { Stripe } from 'stripe';
import type { PaymentOrder } from '../payment-provider.js';

/** More does not fit on Stripe's page. */
const nameLengthMax = 250;
/**
 * A statement has 22 characters. The account's prefix takes up to ten, and Stripe puts `* ` after it.
 * https://docs.stripe.com/get-started/account/statement-descriptors (2026)
 */
const suffixLengthMax = 10;

/** What the buyer reads. `name`: on Stripe's page. `ofIntent`: on the receipt, and on the statement of a card. */
export interface StripeTexts {
  name: string;
  ofIntent: Pick<Stripe.Checkout.SessionCreateParams.PaymentIntentData, 'description' | 'statement_descriptor_suffix'>;
}

export function textsOf({ orderId, description = '' }: PaymentOrder): StripeTexts {
  const line = description.replaceAll(/[\p{Cc}\s]+/gu, ' ').trim();
  // The cut may split a pair of surrogates, which a form cannot carry.
  const name = line.slice(0, nameLengthMax).replaceAll(/\p{Cs}/gu, '');
  if (name === '') return { name: `Order ${orderId}`, ofIntent: {} };
  const suffix = suffixOf(name);
  return { name, ofIntent: { description: name, ...(suffix === null ? {} : { statement_descriptor_suffix: suffix }) } };
}

interface PageLanguage {
  locale: Stripe.Checkout.SessionCreateParams.Locale;
  shipping: string;
}

/** By a language's tag without its region. In all others, Stripe's page follows the browser. */
const pageLanguages = new Map<string, PageLanguage>([
  ['en', { locale: 'en', shipping: 'Shipping' }],
  ['de', { locale: 'de', shipping: 'Versand' }],
  ['zh', { locale: 'zh', shipping: '运费' }],
]);

const pageLanguageOf = (language = ''): PageLanguage | undefined =>
  pageLanguages.get(language.toLowerCase().split('-')[0]!);

export const shippingName = (language: string | undefined): string => pageLanguageOf(language)?.shipping ?? 'Shipping';

/** If Stripe refused an address, its buyer could not pay. So it gets only the most usual form, and asks for all others itself. */
const plainMail = /^(?=.{1,254}$)[\w+-]+(?:\.[\w+-]+)*@(?:[a-z\d]+(?:-+[a-z\d]+)*\.)+[a-z]{2,}$/i;

/** What the buyer need not choose or type on Stripe's page. */
export function payerOf({
  language,
  mail,
}: PaymentOrder): Pick<Stripe.Checkout.SessionCreateParams, 'locale' | 'customer_email'> {
  const locale = pageLanguageOf(language)?.locale;
  return { ...(locale && { locale }), ...(mail && plainMail.test(mail) && { customer_email: mail }) };
}

/** The first words in Latin letters and digits. Null: there is no such letter, so the statement has only the account's text. */
function suffixOf(name: string): string | null {
  const plain = name.normalize('NFKD').replaceAll(/[\p{M}'’]/gu, '');
  const words = (plain.match(/[a-z\d]+/gi) ?? []).join(' ');
  const end = `${words} `.lastIndexOf(' ', suffixLengthMax);
  const suffix = words.slice(0, end > 0 ? end : suffixLengthMax);
  return /[a-z]/i.test(suffix) ? suffix : null;
}
