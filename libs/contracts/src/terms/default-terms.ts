import type { SaleDefaults } from '../shop/shop.js';

/** What decides which defaults fit a new sale. */
export interface SaleShape {
  type: 'queue' | 'first-come' | 'raffle';
  payment: 'online' | 'at-pickup' | 'shop';
  /** `goods` if any item is goods. */
  kind: 'goods' | 'voucher';
  /** Absent: not chosen yet. */
  currency?: string | undefined;
}

/** What the defaults of a merchant's sales depend on. */
export interface ShopFacts {
  saved: SaleDefaults;
  /** The shop has a `checkoutUrl`. */
  hasOwnCheckout: boolean;
  /** Floodgate emails winners, or the shop notifies them itself. */
  notifiesWinners: boolean;
}

const checkoutSeconds = 600;
/** A winner may get the email at night. */
const winnerSeconds = 12 * 3_600;

/** The terms of a new sale whose request leaves them out: the shop's saved defaults where they fit, and otherwise the built-in ones. */
export function defaultTerms(shape: SaleShape, shop: ShopFacts): SaleDefaults {
  const { currency, description, taxRate, challenge = 'proof-of-work', sizeGuideUrl } = shop.saved;
  return {
    currency,
    description,
    taxRate,
    challenge,
    ...(shape.kind === 'goods' && { sizeGuideUrl }),
    ...limitTerms(shape, shop.saved),
    ...paymentTerms(shape, shop),
    ...deliveryTerms(shape, shop),
  };
}

/** Saved `limits` replace the built-in ones, including the limit per product. */
export const builtInLimits = { limits: { unpaidReservations: 3 }, productLimit: 1 };

function limitTerms({ type }: SaleShape, saved: SaleDefaults): SaleDefaults {
  // Each person enters a raffle once, for one unit.
  if (type === 'raffle') {
    const { perAccount: _perAccount, unpaidReservations: _unpaid, ...limits } = saved.limits ?? {};
    return { limits };
  }
  const { limits, productLimit } = saved.limits ? saved : { ...builtInLimits, ...saved };
  return { limits, productLimit };
}

function paymentTerms({ type, payment }: SaleShape, shop: ShopFacts): SaleDefaults {
  const builtIn = {
    paymentWindowSeconds: checkoutSeconds,
    // A long window for winners who never hear of their win would only hold back stock.
    winnersWindowSeconds: shop.notifiesWinners ? winnerSeconds : null,
    afterDecline: 'retry',
    latePayment: 'refund',
  } as const;
  if (type === 'raffle') return { ...builtIn, paymentWindowSeconds: winnerSeconds, winnersWindowSeconds: null };
  const { paymentWindowSeconds, winnersWindowSeconds, afterDecline, latePayment } =
    payment === 'at-pickup' ? builtIn : { ...builtIn, ...shop.saved };
  return {
    paymentWindowSeconds,
    winnersWindowSeconds: type === 'queue' ? winnersWindowSeconds : null,
    afterDecline,
    latePayment,
  };
}

function deliveryTerms({ kind, payment, currency }: SaleShape, { saved, hasOwnCheckout }: ShopFacts): SaleDefaults {
  if (kind === 'voucher') return { recipient: 'none' };
  // Staff at the counter need a name.
  if (payment === 'at-pickup') return { recipient: hasOwnCheckout ? 'none' : 'contact' };
  const { recipient = 'address', shipping, deliveryNote } = saved;
  // The shop's own checkout asks for the address and charges the shipping.
  if (hasOwnCheckout || payment === 'shop') return { recipient: 'none', deliveryNote };
  const isInCurrency = currency === undefined || currency === shipping?.fee.currency;
  return { recipient, deliveryNote, ...(isInCurrency && { shipping }) };
}
