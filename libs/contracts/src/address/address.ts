// Pages import this part alone, because it needs no schemas.
export { parseTypedMailAddress } from '../people/mail-address.js';
export type { AddressFormat } from './address-format.js';
export { errorsOf, recipientOf, regionIn, rowsOf, typedOf } from './address-form.js';
export type { AddressErrors, Field, Region, Row, Typed } from './address-form.js';
export { addressLines, isLatin } from './address-lines.js';
export {
  addressFormatOf,
  correctedCountry,
  countryCodes,
  countryName,
  isCountry,
  withCorrectedCountry,
} from './countries.js';
