import { anyMailAddress, countryFault, isCountry, isMailAddress } from '@floodgate/contracts';

/** Kinds of text that a pattern cannot express, or not in words that explain a fault. The OpenAPI document names them in `x-text`. */
export const textRules = {
  /** Not blank, and without line breaks and other control characters, which labels, tables and mails could not show. */
  line: { accepts: (text) => /\S/.test(text) && !/\p{Cc}/u.test(text), message: 'must be one line of text' },
  /** Also with letters outside of ASCII. */
  mail: { accepts: (text) => isMailAddress(text, anyMailAddress), message: 'must be a mail address' },
  country: { accepts: isCountry, message: countryFault },
} as const satisfies Record<string, { accepts: (text: string) => boolean; message: string }>;
export type TextRule = keyof typeof textRules;
