import { accountsInLine, accountsInValue, isAccountId, skuRule, skuSchema, accountOfMail } from '@floodgate/contracts';
import { usageFailure } from '../failure.js';

/** These cannot be a segment of a URL, even if they are encoded: they would lead to another resource. */
const dots = /^\.{1,2}$/;

/** The parameters that are no ids. */
const checks: Readonly<Record<string, (text: string) => string>> = {
  skuId: checkedSku,
  accountId: checkedAccount,
  email: checkedAddress,
};

/** Checks the parameters of a path before anything is sent. @throws Failure usage */
export const checkedPath = (path: Readonly<Record<string, string>> = {}): Record<string, string> =>
  Object.fromEntries(Object.entries(path).map(([name, text]) => [name, (checks[name] ?? checkedId)(text)]));

/** A name or an id. @throws Failure usage */
export function checkedId(text: string): string {
  if (/^[\w.~-]{1,128}$/.test(text) && !dots.test(text)) return text;
  throw usageFailure(`${JSON.stringify(text)} is not a valid ID: use only letters, digits and . _ ~ -`);
}

/** An ID such as `auth0|5f7c`, an email address, or a name with its address. The gateway reads it the same way. */
function checkedAccount(text: string): string {
  const accounts = accountsInValue(text);
  if (accounts?.length !== 1)
    throw usageFailure(`${JSON.stringify(text)} is not one account: pass one ID or email address`);
  if (accounts.every(isAccountId) && !dots.test(text)) return text;
  throw usageFailure(`${JSON.stringify(text)} is not a valid account: use 1 to 255 printable ASCII characters`);
}

/** IDs and addresses separated by commas or whitespace, or pasted address lines. @throws Failure usage */
export function checkedAccounts(text: string): string[] {
  const isPasted = /;\s|^exact:/m.test(text) || (text.includes('@') && /[<＜"([]|:\s/.test(text));
  // The gateway reads whatever has an address.
  if (!isPasted)
    return text.split(/[\s,]+/).flatMap((word) => (word.includes('@') ? word : (accountsInLine(word) ?? word)));
  return text.split('\n').flatMap((line) => {
    const accounts = accountsInLine(line);
    if (accounts !== null) return accounts;
    throw usageFailure(
      `cannot read the accounts in ${JSON.stringify(line)}: give each person an ID, an email address, or a name and <address>`,
    );
  });
}

export function checkedAddress(text: string): string {
  const address = accountOfMail(text);
  if (address !== null) return address;
  throw usageFailure(`${JSON.stringify(text)} is not a valid email address`);
}

/** A SKU may have any visible characters. */
function checkedSku(text: string): string {
  const sku = skuSchema.safeParse(text);
  if (sku.success && !dots.test(sku.data)) return sku.data;
  throw usageFailure(`${JSON.stringify(text)} is not a valid SKU: it ${skuRule}`);
}

/** Passes on what the user has written. Only the gateway checks it, because a newer one may accept more. */
export const forGatewayToCheck = (value: unknown): never => value as never;
