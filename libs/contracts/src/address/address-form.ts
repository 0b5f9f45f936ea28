import { isMailAddress } from '../people/mail-address.js';
import type { Recipient, RecipientKind } from '../people/recipient.js';
import { isLatin } from './address-lines.js';
import { addressFormatOf, isCountry } from './countries.js';
import { postalCodeOf } from './postal-code.js';

/** A state or province. `latin`: its name in Latin letters, if the country has others. */
export interface Region {
  code: string;
  name: string;
  latin?: string;
}

export type Field = keyof Recipient;
/** What stands in the fields of the form. */
export type Typed = Partial<Record<Field, string>>;
export type AddressErrors = Partial<Record<Field, 'missing' | 'invalid' | 'refused'>>;

/** A field of the form. `isHalf`: it shares a line with its neighbour. */
export interface Row {
  field: Field;
  isOptional: boolean;
  isHalf?: boolean;
}

const fieldsByLetter: Readonly<Record<string, Field>> = { A: 'lines', C: 'city', S: 'region', Z: 'postalCode' };

/** The fields of the form, in the order in which readers of this language write an address of the chosen country. */
export function rowsOf(requested: RecipientKind, { country, mail, phone }: Typed, language: string): Row[] {
  const name: Row = { field: 'name', isOptional: false };
  if (requested !== 'address')
    return [name, { field: 'mail', isOptional: Boolean(phone) }, { field: 'phone', isOptional: Boolean(mail) }];
  const format = addressFormatOf(country);
  const layout = (language !== 'zh-CN' && format.latinLayout) || format.layout;
  const parts = (layout.match(/(?<=%)[ACSZ]/g) ?? [])
    // The API needs a city in every country.
    .map((letter) => ({ field: fieldsByLetter[letter]!, isOptional: !`${format.required}AC`.includes(letter) }))
    .filter(({ field }) => field !== 'city' || !format.city);
  // China writes its postal code first, but does not need it.
  if (parts[0]?.isOptional) parts.push(...parts.splice(0, 1));
  return paired([
    { field: 'country', isOptional: false },
    name,
    ...parts,
    { field: 'phone', isOptional: !format.required.includes('P') },
    { field: 'mail', isOptional: true },
  ]);
}

const shortFields: readonly (Field | undefined)[] = ['city', 'region', 'postalCode'];

/** Two short fields that follow each other share a line. */
function paired(rows: Row[]): Row[] {
  for (const [at, row] of rows.entries()) {
    const next = rows[at + 1];
    if (next && !row.isHalf && shortFields.includes(row.field) && shortFields.includes(next.field))
      row.isHalf = next.isHalf = true;
  }
  return rows;
}

/** Chinese keyboards also write digits and signs in full width. */
const plain = (text: string): string => text.normalize('NFKC').trim();

const checks: Partial<Record<Field, (text: string, country: string | undefined) => boolean>> = {
  country: isCountry,
  mail: (text) => isMailAddress(text, { allowsRareName: true }),
  // The shortest numbers have five digits. An extension may follow, in any language.
  phone: (text) => /^[+(]*(?:\p{Nd}[ ()/.\p{Pd}]*){5,17}(?:\P{Nd}{1,15}\p{Nd}{1,6}\)?)?$/u.test(text),
  postalCode: (text, country) => postalCodeOf(text, country) !== null,
};

export function errorsOf(rows: readonly Row[], typed: Typed): AddressErrors {
  const errors: AddressErrors = {};
  for (const { field, isOptional } of rows) {
    const text = textOf(field, typed);
    if (!text && !isOptional) errors[field] = 'missing';
    if (text && checks[field]?.(text, typed.country) === false) errors[field] = 'invalid';
  }
  return errors;
}

/** Numbers that are copied from a phone's contacts have invisible marks around them. */
function textOf(field: Field, typed: Typed): string {
  const text = typed[field] ?? '';
  if (field === 'postalCode') return plain(text).toUpperCase();
  return field === 'phone' || field === 'mail' ? plain(text.replaceAll(/\p{Cf}/gu, '')) : text.trim();
}

/** The region that a text names, by its code or one of its names. */
export const regionIn = (regions: readonly Region[], text = ''): Region | undefined =>
  regions.find(({ code, name, latin }) => [code, name, latin].some((one) => one?.toLowerCase() === text.toLowerCase()));

/** The texts of the fields that are not empty. What another sale or another country asked for is left out. */
export function recipientOf(rows: readonly Row[], typed: Typed, regions: readonly Region[]): Recipient {
  const recipient: Recipient = { name: '' };
  for (const { field } of rows) {
    const text = textOf(field, typed);
    if (text && field === 'lines') recipient.lines = text.split('\n').flatMap((line) => line.trim() || []);
    else if (text && field !== 'lines') recipient[field] = text;
  }
  if (recipient.postalCode)
    recipient.postalCode = postalCodeOf(recipient.postalCode, recipient.country) ?? recipient.postalCode;
  const { city, hasRegionCodes } = addressFormatOf(recipient.country);
  if (city) recipient.city = city;
  const region = regionIn(regions, recipient.region);
  // The name of the region is written in the letters of the rest of the address.
  const latin = isLatin(`${typed.lines}${typed.city}`) ? region?.latin : undefined;
  if (region) recipient.region = hasRegionCodes ? region.code : (latin ?? region.name);
  return recipient;
}

export const typedOf = ({ lines, ...others }: Partial<Recipient>): Typed => ({
  ...others,
  ...(lines ? { lines: lines.join('\n') } : {}),
});
