import type { Recipient } from '../people/recipient.js';
import type { AddressFormat } from './address-format.js';
import { addressFormats } from './formats.generated.js';

/** The codes of ISO 3166-1, and three places with a postal service of their own: Kosovo (XK), Ascension (AC) and Tristan da Cunha (TA). */
export const countryCodes: readonly string[] = Object.keys(addressFormats);

/** People write `UK` for the United Kingdom, and couriers refuse it. Returns other texts unchanged. */
export const correctedCountry = (code: string): string => (code === 'UK' ? 'GB' : code);

export const isCountry = (code: string): boolean => Object.hasOwn(addressFormats, correctedCountry(code));

/** For an address whose country is not known. */
const anyFormat: AddressFormat = { layout: '%N|%A|%Z %C|%S', required: 'AC' };

export const addressFormatOf = (country = ''): AddressFormat =>
  isCountry(country) ? addressFormats[correctedCountry(country)]! : anyFormat;

/** Making one takes much longer than using it, and an export names a country in each row. */
const names = new Map<string, Intl.DisplayNames>();

/** A stored code that is no country stays as it is. */
export function countryName(code: string, language: string): string {
  if (!isCountry(code)) return code;
  if (!names.has(language)) names.set(language, new Intl.DisplayNames(language, { type: 'region' }));
  return names.get(language)?.of(correctedCountry(code)) ?? code;
}

/** The recipient with `GB` for `UK`. */
export const withCorrectedCountry = (recipient: Recipient): Recipient =>
  recipient.country ? { ...recipient, country: correctedCountry(recipient.country) } : recipient;
