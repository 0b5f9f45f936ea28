import type { Catalogue, Sentence, WithParams } from './entry.js';
import { buyerReasons } from './general/buying.js';
import { missingReasons } from './general/missing.js';
import { requestReasons } from './general/requests.js';
import { unavailableReasons } from './general/unavailable.js';
import { checkReasons } from './specific/checks.js';
import { crowdReasons } from './specific/crowd.js';
import { fieldReasons } from './specific/fields.js';
import { orderReasons } from './specific/orders.js';
import { rowReasons } from './specific/rows.js';
import { saleReasons } from './specific/sales.js';
import { settingReasons } from './specific/settings.js';

/** For these, the console shows the text of the error's code: it says enough, or staff do not meet them. */
export const generalReasons = { ...requestReasons, ...buyerReasons, ...missingReasons, ...unavailableReasons };

/** The console must have a text for each of these. */
export const specificReasons = {
  ...saleReasons,
  ...orderReasons,
  ...settingReasons,
  ...fieldReasons,
  ...rowReasons,
  ...checkReasons,
  ...crowdReasons,
};

/** Every `reason` of the API, with its parameters and its English sentence. A released key keeps its meaning and its parameters. */
export const reasons = { ...generalReasons, ...specificReasons };

export { checkReasons, crowdReasons, fieldReasons, orderReasons, rowReasons, saleReasons, settingReasons };
export { countryList, providerText, type ProviderResult, type RaffleDoubts } from './check-sentences.js';
export type { AmountRange, Cost, NamedItem, NamedItems } from './named-items.js';

/** The rows of the preflight. */
export type CheckName =
  | 'window'
  | 'quotas'
  | 'distinct-skus'
  | 'prices'
  | 'payments'
  | 'payment-providers'
  | 'limits'
  | 'features'
  | 'address'
  | 'tax'
  | 'codes'
  | 'audience'
  | 'exclusions'
  | 'inventory'
  | 'broker'
  | 'redis'
  | 'clocks'
  | 'loaded-stock'
  | 'alerts'
  | 'installation'
  | 'winners'
  | 'mail'
  | 'bulk-mail'
  | 'login-time'
  | 'winner-email-time'
  | 'payment-time'
  | 'arming';

export type Reason = keyof typeof reasons;
export type SpecificReason = keyof typeof specificReasons;
export type ParamsOf<R extends Reason> = (typeof reasons)[R] extends WithParams<infer Params> ? Params : never;
/** A reason without parameters. */
export type PlainReason = { [R in Reason]: (typeof reasons)[R] extends Sentence ? R : never }[Reason];

/** A reason with its parameters, and its English texts. */
export interface Why {
  reason: Reason;
  params?: Record<string, unknown>;
  message: string;
  detail: string;
}

/** A key is enough for a reason without parameters. */
export type Cause = PlainReason | Why;

export function because(reason: PlainReason): Why;
export function because<R extends Exclude<Reason, PlainReason>>(reason: R, params: ParamsOf<R>): Why;
export function because(reason: Reason, given?: unknown): Why {
  const params = given as Why['params'];
  const entry: Catalogue[string] = reasons[reason];
  const sentence = typeof entry === 'object' && 'sentence' in entry ? entry.sentence(params as never) : entry;
  const message = typeof sentence === 'string' ? sentence : sentence[0];
  const detail = typeof sentence === 'string' ? sentence : sentence[1];
  return params ? { reason, params, message, detail } : { reason, message, detail };
}

/** Made once, because a rush is refused with these. */
const plain = new Map<PlainReason, Why>();

export const whyOf = (cause: Cause): Why =>
  typeof cause === 'string' ? (plain.get(cause) ?? plain.set(cause, because(cause)).get(cause)!) : cause;

/** The members that stand beside an English sentence in the API. */
export function keyOf(cause: Cause): Pick<Why, 'reason' | 'params'> {
  const { reason, params } = whyOf(cause);
  return params ? { reason, params } : { reason };
}

/** The options of a rule of a zod schema, such as `.refine(isDate, zodRule('date-invalid'))`. */
export const zodRule = (reason: PlainReason) => ({ error: whyOf(reason).message, params: { reason } });
