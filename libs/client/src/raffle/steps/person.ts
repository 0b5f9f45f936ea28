import type { Hash } from './bytes.js';

const signs = "a-z0-9_#$&'*/=?^`{}~-";
const mailAddress = new RegExp(`^([${signs}][.${signs}]*)(?:[+][.+|${signs}]*)?@([a-z0-9.-]+[.][a-z][a-z0-9-]*)$`, 'i');

/** What all spellings of a mail address have in common. This package cannot import the platform's `personKey`, so a test compares both. */
export function personOf(account: string): string {
  const [, name, domain] = mailAddress.exec(account)?.map((part) => part.toLowerCase()) ?? [];
  if (!name) return account;
  const isGmail = domain === 'gmail.com' || domain === 'googlemail.com';
  return isGmail ? `${name.replaceAll('.', '')}@gmail.com` : `${name}@${domain}`;
}

/** The person is the text's last line, so no salt gives two people the same pseudonym. */
export const pseudonymOf = (hash: Hash, saleId: string, salt: string, account: string): Promise<string> =>
  hash(`floodgate-entrant/2\n${saleId}\n${salt}\n${personOf(account)}`);
