import { isIP } from 'node:net';
import { anyMailAddress, isCountry, isMailAddress, type PlainReason } from '@floodgate/contracts';

/** Kinds of text that a pattern cannot express, or not in words that explain an error. The OpenAPI document names them in `x-text`. */
export const textRules = {
  /** Not blank, and without line breaks and other control characters, which labels, tables and mails could not show. */
  line: { accepts: (text) => /\S/.test(text) && !/\p{Cc}/u.test(text), reason: 'line-needed' },
  /** Also with letters outside of ASCII. */
  mail: { accepts: (text) => isMailAddress(text, anyMailAddress), reason: 'mail-address-invalid' },
  ip: { accepts: (text) => isIP(text) !== 0, reason: 'ip-address-invalid' },
  country: { accepts: isCountry, reason: 'country-invalid' },
} as const satisfies Record<string, { accepts: (text: string) => boolean; reason: PlainReason }>;
export type TextRule = keyof typeof textRules;
