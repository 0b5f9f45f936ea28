import { currencyDecimals, formatMoney, type Language, type Money, type Schemas } from '@floodgate/client';
import { countryName } from '@floodgate/contracts/address';
import { minorUnits } from '../../orders/order.js';
import type { FormField } from './form-field.js';
import { shippingTexts } from './shipping.texts.js';

/** The terms of shipping as people type them. No country means all. `currency` is that of the products, or empty. */
export interface TypedShipping {
  isOn: boolean;
  fee: string;
  freeFrom: string;
  taxRate: string;
  countries: string[];
  currency: string;
}

const rateOf = (text: string): number | null => {
  const rate = /^\d{1,3}(?:[.,]\d{1,3})?$/.test(text.trim()) ? Number(text.replace(',', '.')) : Infinity;
  return rate <= 100 ? rate : null;
};
const typed = ({ amount, currency }: Money): string =>
  (amount / 10 ** currencyDecimals(currency)).toFixed(currencyDecimals(currency));

/** Which of the typed numbers cannot be used. Until the currency is chosen, amounts may have cents. */
export const wrongParts = ({ fee, freeFrom, taxRate, currency }: TypedShipping) => ({
  fee: minorUnits(fee, currency || 'EUR') === null,
  freeFrom: freeFrom.trim() !== '' && !minorUnits(freeFrom, currency || 'EUR'),
  taxRate: taxRate.trim() !== '' && rateOf(taxRate) === null,
});

function sent({ fee, freeFrom, taxRate, countries, currency }: TypedShipping): Schemas['ShippingInput'] {
  const [threshold, rate] = [minorUnits(freeFrom, currency), rateOf(taxRate)];
  return {
    fee: { amount: minorUnits(fee, currency) ?? 0, currency },
    freeFrom: threshold ? { amount: threshold, currency } : null,
    countries: countries.length > 0 ? countries : null,
    ...(rate !== null && { taxRate: rate }),
  };
}

/** For example `€4.90 · free from €50.00 · Austria, Germany`. */
export function shippingText({ fee, freeFrom, countries, taxRate }: Schemas['Shipping'], language: Language): string {
  const t = shippingTexts[language];
  return [
    fee.amount === 0 ? t.free : formatMoney(fee, language),
    taxRate !== undefined && t.withTax(taxRate),
    freeFrom && t.freeAbove(formatMoney(freeFrom, language)),
    countries?.map((code) => countryName(code, language)).join(t.comma) ?? t.allCountries,
  ]
    .filter(Boolean)
    .join(' · ');
}

export const shippingField: FormField<TypedShipping> = {
  input: 'shipping',
  empty: { isOn: false, fee: '', freeFrom: '', taxRate: '', countries: [], currency: '' },
  read: ({ shipping, items }) => ({
    isOn: Boolean(shipping),
    fee: shipping ? typed(shipping.fee) : '',
    freeFrom: shipping?.freeFrom ? typed(shipping.freeFrom) : '',
    taxRate: String(shipping?.taxRate ?? ''),
    countries: shipping?.countries ?? [],
    currency: shipping?.fee.currency ?? items[0]?.price.currency ?? '',
  }),
  send: (value) => ({ shipping: value.isOn ? sent(value) : null }),
  fault: (value) => (value.isOn && Object.values(wrongParts(value)).includes(true) ? 'no-number' : null),
  fact: ({ shipping }, _texts, language) => [
    shippingTexts[language].shipping,
    shipping ? shippingText(shipping, language) : shippingTexts[language].noFee,
  ],
};
