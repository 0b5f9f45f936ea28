import {
  defaultTerms,
  isFirstCome,
  isRaffle,
  type SaleDefaults,
  type SaleShape,
  type ShopFacts,
} from '@floodgate/contracts';
import type { SaleInput } from '../sale/draft/sale-input-schema.js';
import { wellFormedPart } from '../sale/draft/sale-input.js';

type Request = Partial<SaleInput>;
type Item = SaleInput['items'][number];

/**
 * Fills in the terms that a request for a new sale leaves out. What it states wins, even null. A stored sale and its copies never change
 * with the defaults. A malformed field stays as it is, and `readSaleInput` refuses it.
 */
export function completeRequest(raw: unknown, merchantId: string, shop: ShopFacts): unknown {
  if (typeof raw !== 'object' || raw === null || Array.isArray(raw)) return raw;
  const request = wellFormedPart(raw);
  const defaults = defaultTerms(shapeOf(request), shop);
  const { limits, productLimit } = limitsFor(request, defaults, shop.saved);
  const { description, sizeGuideUrl, challenge, winnersWindowSeconds, afterDecline, latePayment, shipping } = defaults;
  return {
    merchantId,
    mode: 'race',
    ...{ description, sizeGuideUrl, challenge, winnersWindowSeconds, afterDecline, latePayment, shipping, limits },
    paymentWindowSeconds: paymentWindowFor(request, defaults),
    recipient: recipientFor(request, defaults, shop),
    ...withoutUndefined(raw),
    ...(request.limits && { limits: { ...limits, ...withoutUndefined(request.limits) } }),
    ...(request.items && { items: completeItems(request.items, { ...defaults, productLimit }) }),
  };
}

export const shapeOf = ({ mode = 'race', firstCome, payment, items }: Request): SaleShape => ({
  type: isRaffle({ mode }) ? 'raffle' : isFirstCome({ firstCome }) ? 'first-come' : 'queue',
  payment: payment ?? 'online',
  kind: items?.some(({ kind }) => kind === 'goods') ? 'goods' : 'voucher',
  currency: items?.[0]?.price.currency,
});

/**
 * Whether the request spells out every basic term. Its checkout may have no step for an address, so it gets no built-in recipient unless
 * it has shipping, and no built-in limit on unpaid orders.
 */
const isLongForm = ({ merchantId, mode, limits, challenge, paymentWindowSeconds }: Request): boolean =>
  [merchantId, mode, limits, challenge, paymentWindowSeconds].every((term) => term !== undefined);

/** The shop's own limits always apply. The built-in ones give way to a request that has chosen its limits. */
export function limitsFor(request: Request, defaults: SaleDefaults, saved: SaleDefaults): SaleDefaults {
  const { limits } = request;
  if (saved.limits || !limits) return defaults;
  const isUnlimited = Object.keys(withoutUndefined(limits)).length === 0;
  const hasPurchaseLimit = limits.perAccount !== undefined || Boolean(limits.perIp);
  const dropsProductLimit = saved.productLimit === undefined && (isUnlimited || hasPurchaseLimit);
  return {
    limits: isUnlimited || isLongForm(request) ? {} : defaults.limits,
    productLimit: dropsProductLimit ? undefined : defaults.productLimit,
  };
}

/** The last order must be due by the waitlist's end. */
function paymentWindowFor({ waitlistEndsAt, closesAt = '' }: Request, defaults: SaleDefaults): number {
  const availableSeconds = Math.floor((Date.parse(waitlistEndsAt ?? '') - Date.parse(closesAt)) / 1_000);
  return Math.min(defaults.paymentWindowSeconds!, availableSeconds >= 1 ? availableSeconds : Infinity);
}

/** Undefined leaves it to `readSaleInput`, which asks for an address if the shipping names countries. */
export function recipientFor(request: Request, defaults: SaleDefaults, shop: ShopFacts): SaleDefaults['recipient'] {
  const { shipping = defaults.shipping, onePerHousehold, payment } = request;
  if (onePerHousehold) return 'address';
  if (shop.hasOwnCheckout || payment === 'shop') return undefined;
  if (request.shipping && shapeOf(request).kind === 'goods') return 'address';
  return isLongForm(request) && !shipping && !shop.saved.recipient ? undefined : defaults.recipient;
}

export function completeItems(items: readonly Item[], { taxRate, deliveryNote, productLimit }: SaleDefaults): Item[] {
  // Variants share one limit, so a product gets the default only if none of its variants mentions a limit.
  const productOf = (item: Item): unknown => item.product ?? item;
  const withOwnLimit = new Set(
    items.filter((item) => item.perAccount !== undefined || item.productLimit !== undefined).map(productOf),
  );
  return items.map((item) => ({
    taxRate,
    ...(item.kind === 'goods' && { deliveryNote }),
    ...(!withOwnLimit.has(productOf(item)) && (item.product ? { productLimit } : { perAccount: productLimit })),
    ...withoutUndefined(item),
  }));
}

export const withoutUndefined = <Fields extends object>(fields: Fields): Fields =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as Fields;
