import { accountSchema, skuRule, skuSchema, accountOfMail } from '@floodgate/contracts';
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

/** An account may be a mail address, or an id such as `auth0|5f7c`. */
function checkedAccount(text: string): string {
  if (accountSchema.safeParse(text).success && !dots.test(text)) return text;
  throw usageFailure(`${JSON.stringify(text)} is not a valid account: use 1 to 255 printable ASCII characters`);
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
