import type { Offer } from '@floodgate/scenario/make-sale.js';
import type { Scenario } from '@floodgate/scenario/plan/scenario-file.js';
import type { OfferedItem } from '@floodgate/scenario/plan/stock-rules.js';

/** A sale's items, and what its buyers do with an order. */
export interface SaleTerms extends Pick<Scenario, 'fates' | 'manners'> {
  readonly name: string;
  readonly title: string;
  readonly latePayment: NonNullable<Offer['sale']['latePayment']>;
  readonly paymentWindowSeconds: number;
  readonly items: readonly OfferedItem[];
}

/** A first-come sale, whose buyers reserve directly. */
export interface Terms extends SaleTerms {
  /** Buyers per second. */
  readonly perSecond: number;
  /** Shares of buyers who repeat their request with the same key, or with another one. */
  readonly keyAgainShare: number;
  readonly otherKeyShare: number;
  /** A stranger keeps trying to give the sale a queue. */
  readonly hasStranger?: true;
}

const item = (sku: string, quota: number, weight: number): OfferedItem => ({
  sku,
  title: `Item ${sku}`,
  price: 425,
  quota,
  perAccount: 1,
  weight,
});
const manners = (share: number, delayMs: [number, number]): Scenario['manners'] => ({
  thinkMs: [50, 2_500],
  eventsShare: 0.2,
  cancelAtOnceShare: 0.4,
  openPageAndLeaveShare: 0,
  lateCapture: { share, delayMs },
  repeatedCallback: { share: 0.1, times: 1 },
});
/** `plenty`: more than any run sells. `few`: sold out most of the time, so returned units are sold again at once. */
const plenty = 100_000;
export const few = 40;
/** An item needs this many units for two lanes. */
const forTwoLanes = 200;

/** The main sale's rate, which the rates of the other first-come sales assume. */
export const perSecondDefault = 15;

/** Keeps a sale's rate in proportion to the main sale's. */
export const paced = (terms: Terms, mainPerSecond: number): Terms => ({
  ...terms,
  perSecond: (terms.perSecond * mainPerSecond) / perSecondDefault,
});

/** The sale with most of the buyers: one item never sells out, the other nearly always is sold out. */
export const mainTerms = (perSecond: number): Terms => ({
  name: 'main',
  title: 'Sale under attack',
  hasStranger: true,
  latePayment: 'refund',
  paymentWindowSeconds: 8,
  perSecond,
  keyAgainShare: 0.15,
  otherKeyShare: 0.05,
  items: [item('plenty', plenty, 0.8), item('few', few, 0.2)],
  fates: { pay: 0.5, lapse: 0.2, cancel: 0.2, decline: 0.1 },
  manners: manners(0.25, [2_000, 14_000]),
});

/** Its payment window is shorter than a `long-outage`, so orders survive one only if their clock stops. */
export const queueTerms: SaleTerms = {
  name: 'queue',
  title: 'Sale with a queue',
  latePayment: 'refund',
  paymentWindowSeconds: 12,
  items: [item('queued-small', 6, 0.5), item('queued-large', 6, 0.5)],
  fates: { pay: 0.5, lapse: 0.05, cancel: 0.4, decline: 0.05 },
  manners: manners(0, [0, 0]),
};

export const raffleTerms: SaleTerms = {
  ...queueTerms,
  name: 'raffle',
  title: 'Raffle',
  items: [item('raffled-small', 1, 0.5), item('raffled-large', 1, 0.5)],
  fates: { pay: 0.5, lapse: 0.2, cancel: 0.2, decline: 0.1 },
};

/** In this sale most payments are late, and the platform tries to get the units for them again. */
export const lateTerms: Terms = {
  name: 'late',
  title: 'Sale whose buyers pay late',
  latePayment: 'reacquire',
  paymentWindowSeconds: 8,
  perSecond: 3,
  keyAgainShare: 0.1,
  otherKeyShare: 0,
  items: [item('late', plenty, 1)],
  fates: { pay: 0.9, lapse: 0.05, cancel: 0.05, decline: 0 },
  manners: manners(0.7, [8_000, 12_000]),
};

/** A shop's server places this sale's orders, and decides their fates. Its customers take two units each. */
export const shopTerms: Terms = {
  ...lateTerms,
  name: 'shop',
  title: 'Sale of a shop with its own order system',
  keyAgainShare: 0.3,
  items: [item('shop-plenty', plenty, 0.7), item('shop-few', few, 0.3)].map((one) => ({ ...one, perAccount: 2 })),
};

/** An operator withdraws this sale while it runs. */
export const withdrawnTerms = (nth: number): Terms => ({
  name: `withdrawn-${nth}`,
  title: 'Sale to be withdrawn',
  latePayment: 'refund',
  paymentWindowSeconds: 30,
  perSecond: 1,
  keyAgainShare: 0.2,
  otherKeyShare: 0,
  items: [item('withdrawn', plenty, 1)],
  fates: { pay: 0.7, lapse: 0.2, cancel: 0.1, decline: 0 },
  manners: manners(0, [0, 0]),
});

/**
 * An operator pauses this sale and changes its stock. At first most units are removed, so that its two lanes often have to move
 * units between them.
 */
export const operatedTerms: Terms = {
  name: 'operated',
  title: 'Sale with a restless operator',
  latePayment: 'refund',
  paymentWindowSeconds: 6,
  perSecond: 5,
  keyAgainShare: 0.1,
  otherKeyShare: 0.1,
  items: [item('more-or-less', forTwoLanes, 0.5), item('less-or-more', forTwoLanes, 0.5)],
  fates: { pay: 0.3, lapse: 0.3, cancel: 0.4, decline: 0 },
  manners: manners(0, [0, 0]),
};
