import type { Schemas } from '@floodgate/client';
import { formOfDefaults } from '../../shop/defaults-form.js';
import type { ProductRow } from '../../spreadsheet/products/product-rows.js';
import { taxRateText } from '../../spreadsheet/tax-rate.js';
import type { SaleKind } from '../terms/form-field.js';
import type { FormValues } from '../terms/terms.js';
import { currenciesOf, noAssortment, type Assortment } from './assortment.js';

type SaleDefaults = Schemas['SaleDefaults'];

/** Only shipped goods need an address. Staff at the counter need a name. */
const recipients: Partial<Record<SaleKind, FormValues['recipient']>> = { pickup: 'contact', voucher: 'none' };

/** The form of a new sale: what was typed, and for all other fields the shop's defaults or what the kind of sale needs. */
export function formFrom(defaults: SaleDefaults, typed: Partial<FormValues>, currency: string | null): FormValues {
  const start = formOfDefaults(defaults);
  const recipient = recipients[typed.kind ?? start.kind] ?? start.recipient;
  const form = { ...start, recipient, ...typed };
  const { shipping } = form;
  // A fee of 4.90 in euros must not become one of 4.90 in another currency.
  const isOther = currency !== null && shipping.currency !== '' && shipping.currency !== currency;
  return { ...form, shipping: { ...shipping, ...(isOther && { fee: '', freeFrom: '' }), currency: currency ?? '' } };
}

/** What a product has before somebody types into it. */
export const newProductOf = ({ productLimit }: SaleDefaults): ProductRow['values'] =>
  productLimit ? { perAccount: String(productLimit) } : {};

/** One empty product. @param lastCurrency that of the last sale, for shops without a default */
export const firstProducts = (defaults: SaleDefaults, lastCurrency: string | null): Assortment => ({
  ...noAssortment,
  rows: [{ number: 1, card: 1, values: newProductOf(defaults) }],
  rules: { ...noAssortment.rules, currency: defaults.currency ?? lastCurrency },
});

/** Fills in the rules that neither the merchant nor the file has stated. */
export function rulesFrom(defaults: SaleDefaults, { file, rules }: Assortment): Assortment['rules'] {
  const { currency, taxRate, productLimit } = defaults;
  const mayBeIn = (code: string): boolean => {
    const named = file ? currenciesOf(file) : [];
    return named.length === 0 || named.includes(code);
  };
  return {
    ...(taxRate !== undefined && { taxRate: taxRateText(taxRate) }),
    ...(file && productLimit && { productLimit: String(productLimit) }),
    ...rules,
    ...(rules.currency === null && currency && mayBeIn(currency) && { currency }),
  };
}
