import type { Schemas } from '@floodgate/client';
import { linesIn } from '../parts/typed.js';

/** The API's limit for the webhooks of a merchant, and for the partners. */
export const connectionsMax = 10;
export const skusMax = 200;

/** The path and query of all operations about one webhook or partner. */
export const targetOf = ({ name, merchantId }: { name: string; merchantId: string }) => ({
  path: { name },
  query: { merchantId },
});

export type FieldErrors<Field extends string> = Partial<Record<Field, FieldProblem | null>>;
export type FieldProblem = 'name' | 'taken' | 'url' | 'unreachable' | 'types' | 'skus' | 'key' | 'secret' | 'store';

/** The API would replace a connection that has this name. */
export function nameError(name: string, taken: readonly string[]): FieldProblem | null {
  if (!/^[a-z0-9][a-z0-9-]{0,39}$/.test(name)) return 'name';
  return taken.includes(name) ? 'taken' : null;
}

/** An address in the ASCII form that the API takes, or null. Only the platform knows whether it may call the host, or use http. */
export function urlIn(text: string): string | null {
  if (!/^https?:\/\/\S+$/i.test(text)) return null;
  try {
    const { href, username, password } = new URL(text);
    return username === '' && password === '' && href.length <= 1_000 ? href : null;
  } catch {
    return null;
  }
}

export const isGivenSecret = (text: string): boolean => /^[!-~]{16,200}$/.test(text);

export type PartnerField = 'name' | 'skuIds' | 'callbackUrl' | 'clientKey' | 'secret' | 'storeId';

/** The request that saves a partner, and the errors of its form. Only Douyin has a key, a store, and a secret of its own. */
export function readPartner(text: (field: PartnerField) => string, dialect: string, isNew: boolean) {
  const value = (field: PartnerField): string => text(field).trim();
  const isDouyin = dialect === 'douyin';
  const skuIds = [...new Set(linesIn(text('skuIds')).map((line) => line.text))];
  const callbackUrl = urlIn(value('callbackUrl'));
  const storeId = (isDouyin && value('storeId')) || null;
  const hasSkus = skuIds.length > 0 && skuIds.length <= skusMax && skuIds.every((sku) => /^\P{Cc}{1,100}$/u.test(sku));
  const errors: FieldErrors<PartnerField> = {
    skuIds: hasSkus ? null : 'skus',
    callbackUrl: callbackUrl === null && (value('callbackUrl') !== '' || storeId !== null) ? 'url' : null,
    clientKey: isDouyin && !/^[!-~]{1,200}$/.test(value('clientKey')) ? 'key' : null,
    secret: isDouyin && isNew && !isGivenSecret(value('secret')) ? 'secret' : null,
    storeId: storeId !== null && !/^[!-~]{1,64}$/.test(storeId) ? 'store' : null,
  };
  const given = { clientKey: value('clientKey'), storeId, ...(isNew && { secret: value('secret') }) };
  return { errors, body: { dialect, skuIds, callbackUrl, ...(isDouyin && given) } };
}

/** A secret that the API has just made, and will not return again. */
export interface NewSecret extends Pick<Schemas['Webhook'], 'name'> {
  secret: string;
  /** Until when the old secret works too. */
  untilAt?: string;
}
