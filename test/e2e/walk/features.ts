import * as fc from 'fast-check';
import { realProviders } from '../../support/payments/dashboards.js';

/** The first value of each feature is the plain one. A failed walk shrinks towards it. */
const choices = {
  products: [
    ['lamp'],
    ['ticket'],
    ['lamp', 'ticket'],
    ['lamp', 'mug', 'ticket'],
    ['lamp', 'ticket', 'free ticket'],
    ['lamp', 'free sticker'],
    ['lamp', 'mug'],
    ['mug', 'free ticket'],
  ],
  units: [3, 2, 5],
  /** The second session is open too, or is armed and opens after the walk. */
  sessions: ['one', 'one', 'one', 'two open ones', 'a later one'],
  /** The second session takes the first one's leftovers, has no units but those, or sells only its own. */
  stock: ['own and leftovers', 'shared', 'own'],
  payment: ['online', 'online', 'online', 'online', 'at-pickup', 'shop'],
  latePayment: ['refund', 'refund', 'reacquire'],
  afterDecline: ['release', 'retry'],
  recipient: ['none', 'contact', 'address', 'address'],
  /** `spare`: there are always enough codes. `exact`: one for each unit. `few`: the same, but units are added without codes, too. */
  codes: ['spare', 'spare', 'few', 'exact'],
  pins: [false, true],
  /** The goods are sizes of one product. */
  variants: [false, true],
  /** The accounts of buyers are mail addresses, so they get mails. */
  mails: [false, false, true],
  waves: [false, false, true],
  /** The shop has terms, so its buyers can withdraw. */
  terms: [false, true, true],
  partner: [false, true, true],
  shipping: ['none', 'a fee', 'a fee below a threshold'],
  /** The products have the rates of the catalogue. */
  tax: [false, true, true],
  feeTax: ['like the goods', 'like the goods', 'fixed'],
  /** Where buyers pay. `in turn`: each order has the next provider. */
  provider: ['in turn', 'in turn', ...realProviders],
  unpaidReservations: [null, 1, 2],
  mode: ['race', 'race', 'race', 'race', 'lottery'],
  /** At the very end, an operator purges the first session. */
  purge: [false, false, false, true],
  /** How many units of all sizes one buyer may have in a session. Only with `variants`. */
  productLimit: [null, 2],
  /** The merchant publishes the sale, and lets its draw go ahead, without a second person. */
  alone: [false, false, true],
  /** Some buyers join the queue instead of reserving directly. */
  queue: [false, false, true],
  /** One order per household. Only in a single race that ships its first product. */
  household: [false, true, true],
  /** Only in a race that nobody queues in. There, a shop that takes the payments always has it, so that its server can order. */
  firstCome: [false, true],
} as const;

export type Features = { readonly [Name in keyof typeof choices]: (typeof choices)[Name][number] };
export type ProductName = Features['products'][number];

/** Prices are in fen, because Alipay and WeChat Pay take only yuan. */
export const catalogue = {
  lamp: { kind: 'goods', price: 1_000, taxRate: 19 },
  mug: { kind: 'goods', price: 400, taxRate: null },
  ticket: { kind: 'voucher', price: 600, taxRate: 7.7 },
  'free ticket': { kind: 'voucher', price: 0, taxRate: 0 },
  'free sticker': { kind: 'goods', price: 0, taxRate: 19 },
} as const satisfies Record<ProductName, { kind: 'goods' | 'voucher'; price: number; taxRate: number | null }>;

/** It is the ticket's rate, so some orders have it twice, and others only for their fee. */
export const shippingTaxRate = 7.7;

/** The second one applies to a fixed fee, but not to the ticket, which is not delivered. */
export const countryTaxRates = [
  { country: 'AT', insteadOf: 19, taxRate: 20 },
  { country: 'AT', insteadOf: 7.7, taxRate: 10 },
] as const;

export const productLimitOf = ({ variants, productLimit }: Features): number | null => (variants ? productLimit : null);

export const hasCountryRates = ({ tax, shipping, recipient }: Features): boolean =>
  tax && shipping !== 'none' && recipient === 'address';

/** A lamp with a ticket ships for free, until the prices are lowered. The fee has a tenth, for coupons. */
export const shippingTerms = {
  none: null,
  'a fee': { fee: 350, freeFrom: null },
  'a fee below a threshold': { fee: 350, freeFrom: 1_600 },
} as const satisfies Record<Features['shipping'], { fee: number; freeFrom: number | null } | null>;

export const plainFeatures = Object.fromEntries(
  Object.entries(choices).map(([name, values]) => [name, values[0]]),
) as Features;

export const anyFeatures = fc
  .record(
    Object.fromEntries(Object.entries(choices).map(([name, values]) => [name, fc.constantFrom<unknown>(...values)])),
  )
  .map((drawn) => allowed(allowedInMode(drawn as Features)))
  .map((features): Features => ({
    ...features,
    household: features.household && fitsHouseholds(features),
    firstCome: (features.firstCome || features.payment === 'shop') && features.mode === 'race' && !features.queue,
  }));

/** Names the products, and the features that are not the plain ones. */
export function describeFeatures({ products, units, ...others }: Features): string {
  const special = Object.entries(others).filter(([name, value]) => value !== plainFeatures[name as keyof Features]);
  return [`${units} units of ${products.join(', ')}`, ...special.map((feature) => feature.join(': '))].join('; ');
}

const allowedInMode = (features: Features): Features =>
  features.mode === 'race'
    ? features
    : { ...features, sessions: 'one', latePayment: 'refund', unpaidReservations: null, queue: false };

const fitsHouseholds = ({ mode, sessions, payment, recipient, products }: Features): boolean =>
  mode === 'race' &&
  sessions === 'one' &&
  payment === 'online' &&
  recipient === 'address' &&
  catalogue[products[0]].kind === 'goods';

function allowed(features: Features): Features {
  const hasVouchers = features.products.some((name) => catalogue[name].kind === 'voucher');
  if (features.payment !== 'at-pickup') return features;
  // A sale that is paid at pickup has only goods, and ships nothing.
  return { ...features, shipping: 'none', products: hasVouchers ? ['lamp', 'free sticker'] : features.products };
}
