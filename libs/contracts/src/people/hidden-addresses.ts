import { anyMailAddress, isMailAddress } from './mail-address.js';

/** Stands in place of a mail address that the reader may not see. */
export const hiddenText = '[hidden]';

/** Whether an account, or another value, is a mail address in any form. */
export const isPersonalAddress = (value: string): boolean => isMailAddress(value, anyMailAddress);

/**
 * Finds an address inside a text, or an escape of JSON, whose letters are no part of an address. The name leaves out quotes and `/`,
 * which surround addresses in messages and paths. All lengths are bounded, so that a long text takes linear time.
 */
const escapeOrAddress =
  /\\(?:u[\da-f]{4}|.)|[\p{L}\p{N}_.+&=#$*?^|~!-]{1,64}(?:@|%40)(?:[\p{L}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{N}-]{1,62}/giu;

/** Replaces the mail addresses in a free text. A line of JSON stays valid. */
export const hideAddressesIn = (text: string): string =>
  text.includes('@') || text.includes('%40')
    ? text.replace(escapeOrAddress, (found) => (found.startsWith('\\') ? found : hiddenText))
    : text;
