import type { Money } from '../views/views.js';

/**
 * The currencies of ISO 4217 by their number of decimals: List One as published on 17 September 2026, without the codes
 * that have no smaller unit (gold, testing, "no currency"). Node's `Intl` follows the habits of shops instead, and
 * writes 1,990.00 HUF without decimals.
 */
const byDecimals = [
  'BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF',
  '',
  `AED AFN ALL AMD AOA ARS AUD AWG AZN BAM BBD BDT BMD BND BOB BOV BRL BSD BTN BWP BYN BZD CAD CDF CHE CHF CHW CNY COP
   COU CRC CUP CVE CZK DKK DOP DZD EGP ERN ETB EUR FJD FKP GBP GEL GHS GIP GMD GTQ GYD HKD HNL HTG HUF IDR ILS INR IRR
   JMD KES KGS KHR KPW KYD KZT LAK LBP LKR LRD LSL MAD MDL MGA MKD MMK MNT MOP MRU MUR MVR MWK MXN MXV MYR MZN NAD NGN
   NIO NOK NPR NZD PAB PEN PGK PHP PKR PLN QAR RON RSD RUB SAR SBD SCR SDG SEK SGD SHP SLE SOS SRD SSP STN SVC SYP SZL
   THB TJS TMT TOP TRY TTD TWD TZS UAH USD USN UYU UZS VED VES WST XAD XCD XCG YER ZAR ZMW ZWG`,
  'BHD IQD JOD KWD LYD OMR TND',
  'CLF UYW',
] as const;

/** Each currency's number of decimals. */
export const currencyDecimals: ReadonlyMap<string, number> = new Map(
  byDecimals.flatMap((codes, decimals) => (codes.match(/[A-Z]{3}/g) ?? []).map((code) => [code, decimals] as const)),
);

/** Most currencies have two decimals. Only old sales can have a code that is not in the table. */
const decimalsOfUnknown = 2;

/** The minor units of a text such as `12.50`, or null if it is no amount of this currency. */
export function minorUnits(text: string, currency: string): number | null {
  const decimals = decimalsOf(currency);
  const [, whole, fraction = ''] = /^(\d{1,12})(?:\.(\d+))?$/.exec(text) ?? [];
  const amount = Number(`${whole}${fraction.padEnd(decimals, '0')}`);
  return whole === undefined || fraction.length > decimals || !Number.isSafeInteger(amount) ? null : amount;
}

/** For example `12.50 GBP`, so that scripts can read it: see {@link amountText}. */
export const moneyText = (money: Money): string => `${amountText(money)} ${money.currency}`;

/** For example `12.50`: minor units with the currency's number of decimals, without separators. `amount` is an integer. */
export function amountText({ amount, currency }: Money): string {
  const decimals = decimalsOf(currency);
  const digits = String(Math.abs(amount)).padStart(decimals + 1, '0');
  const point = digits.length - decimals;
  const fraction = decimals === 0 ? '' : `.${digits.slice(point)}`;
  return `${amount < 0 ? '-' : ''}${digits.slice(0, point)}${fraction}`;
}

export const decimalsOf = (currency: string): number => currencyDecimals.get(currency) ?? decimalsOfUnknown;
