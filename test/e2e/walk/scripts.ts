import { realProviders, type RealProvider } from '../../support/payments/dashboards.js';
import type { Features } from './features.js';

/**
 * An act by its words, what the timeline must say of its result, and its die. The act is played with its newest subject. If a change of the
 * act gives the die another meaning, the result no longer fits, and the walk fails.
 */
export type ScriptedAct = readonly [does: string, result: RegExp, die?: number];

/** A walk whose acts are fixed. Its end and its comparisons are those of every walk. */
export interface Script {
  readonly name: string;
  /** The others are the plain ones. */
  readonly features: Partial<Features>;
  readonly acts: readonly ScriptedAct[];
}

const buy = (basket: string, die = 0): ScriptedAct => [
  'a buyer buys in %',
  new RegExp(`\\(${basket}, for .*paid$`),
  die,
];
const withdraw = (result: string, die = 0): ScriptedAct => [
  'the buyer withdraws from %',
  new RegExp(`^${result}$`),
  die,
];
const refundAll: ScriptedAct = ['staff refund all of %', /and the order ends$/];
const refusedPart: ScriptedAct = ['staff refund %, and the provider refuses', /100 go back$/];
const onTwoDevices = (habit: string, die = 0): ScriptedAct[] => [
  ['a buyer reserves in %', /1 lamp/],
  [`the buyer opens % on a computer and a phone, and ${habit}`, /paid$/, die],
];

const winners = (count: number): ScriptedAct => [
  'the entrants of % wait until no unit is free',
  new RegExp(`^${count} have won$`),
];

/** Reaches each situation of situations.ts with one provider. */
const moneyAt = (provider: RealProvider): Script => ({
  name: `money at ${provider}`,
  features: { units: 5, provider, tax: true },
  acts: [
    ...onTwoDevices('pays the first code'),
    ['staff refund an amount of %', /100 go back$/],
    ["the merchant refunds % in the provider's dashboard", /^100 go back$/, 2],
    ["the merchant refunds % in the provider's dashboard", /^all that is left/],
    ...onTwoDevices('pays both codes', 1),
    refusedPart,
    ['an operator lets the provider try the refused refunds of % again', /^100$/],
    refusedPart,
    ["the merchant makes the refused refunds of % in the provider's dashboard", /^100$/],
    refusedPart,
    ['staff pay the refused refunds of % in cash', /^100$/],
    refundAll,
    ...onTwoDevices('pays the second code'),
    ...(provider === 'stripe'
      ? [['staff refund %, and Stripe holds the refund until the balance covers it', /100 go back$/] as const]
      : []),
    ['staff refund %, and the provider refuses', /and the order ends$/, 1],
    ...onTwoDevices('pays both, at different providers'),
    refundAll,
  ],
});

/** Situations that few random walks reach. The mutants of the walk need them. */
const reviewHome = (refunded: string, die: number): ScriptedAct => [
  'one home buys several times in %, and the merchant reviews it',
  new RegExp(`^${refunded} are refunded$`),
  die,
];

export const scripts: readonly Script[] = [
  {
    name: 'a product is pulled with a paid and an unpaid order, and another sale changes its products',
    features: { units: 5 },
    acts: [
      buy('1 lamp'),
      ['a buyer reserves in %', /1 lamp/],
      ['staff pull a product from %', /with 1 unpaid/],
      refundAll,
      ['an operator changes the stock of %', /^1 lamp, done$/],
      ['a buyer buys in %', /refused with 409/],
      ['an operator restores the products of %', /^lamp$/],
      buy('1 lamp'),
      ['a product is added to % and another dropped, while a buyer waits for it', /^done$/],
    ],
  },
  {
    name: 'a product is pulled while a buyer waits for its unpaid units',
    features: { units: 2, queue: true },
    acts: [
      ['a buyer reserves in %', /2 lamp/, 2],
      ['a buyer joins the queue of %', /./],
      ['staff pull a product from %, and restore it', /with 1 unpaid/, 1],
    ],
  },
  {
    name: 'households that are settled, even while one order ships',
    features: { units: 5, recipient: 'address', household: true },
    acts: [reviewHome('2 of 3', 1), reviewHome('[0-2] of [23]', 2)],
  },
  {
    name: 'refunds after units have left',
    features: { products: ['lamp', 'ticket'], units: 5, tax: true },
    acts: [
      buy('1 lamp, 2 ticket', 5),
      ['staff refund one unit of %', /^ticket, 600 go back$/, 1],
      ['the merchant hands % over', /^done$/],
      buy('1 lamp', 1),
      ['the merchant ships %', /^shipped$/],
      ['staff refund all of %', /refused with 409/],
      ["the merchant refunds % in the provider's dashboard", /^all that is left/],
    ],
  },
  {
    name: "a shop's own checkout, and a lost parcel",
    features: { units: 5 },
    acts: [
      ['a buyer reserves in %', /1 lamp/],
      ["the shop's checkout holds %, while its buyer tries to cancel", /^the shop cancels.*released/, 2],
      ['a buyer reserves in %', /1 lamp/],
      ["the shop's checkout holds %, while its buyer tries to cancel", /paid$/],
      ['the shop returns all money of % without being told', /^its units are lost$/, 2],
    ],
  },
  {
    name: 'a shop reports its own refunds',
    features: { units: 5, tax: true },
    acts: [
      ['a buyer reserves in %', /2 lamp/, 2],
      ["the shop's checkout takes the money for %", /paid$/],
      ['the shop returns an amount of % without being told', /^100 go back$/],
      ['the shop refunds one unit of % without being told', /comes back$/, 0],
      ['the shop returns all money of % without being told', /^its units are lost$/, 1],
    ],
  },
  {
    name: "a shop's server repeats its calls, and they overtake each other",
    features: { units: 5, payment: 'shop', firstCome: true, latePayment: 'reacquire' },
    acts: [
      ['a release overtakes its reservation in %', /refused with 409/],
      ["the shop's server places an order in %", /1 lamp/],
      ["the shop's server places % again", /^done$/],
      ["the shop's server uses the number of % for another customer", /refused with 422/],
      ["the shop's server releases %", /^done, released/],
      ["the shop's server confirms %", /^not sold/],
      ["the shop's server places % again", /refused with 409/],
      ["the shop's server places an order in %", /1 lamp/],
      ['the time to pay % is over', /payment-timeout/],
      ["the shop's server confirms %", /^not sold/],
      ["the shop's server sells in %", /1 lamp.*paid$/],
      ["the shop's server releases %", /^refused with 409.*paid$/],
    ],
  },
  {
    name: "a shop's server refunds, and its sale is withdrawn",
    features: { units: 5, payment: 'shop', firstCome: true, tax: true, mails: true },
    acts: [
      ["the shop's server sells in %", /2 lamp.*paid$/, 2],
      ['the shop returns an amount of % without being told', /^100 go back$/],
      ['the shop refunds one unit of % without being told', /comes back$/],
      ['the shop returns all money of % without being told', /^its units come back$/],
      ["the shop's server confirms %", /^paid$/],
      ["the shop's server sells in %", /2 lamp.*paid$/, 2],
      ['the shop refunds one unit of % without being told', /is lost$/, 1],
      ["the shop's server sells in %", /1 lamp.*paid$/],
      ['staff refund all of %', /and the order ends$/],
      ["the shop's server places an order in %", /1 lamp/],
      ['an operator withdraws %', /^done$/],
      ["the shop's server confirms %", /^not sold/],
    ],
  },
  {
    name: 'a wait for the provider extends the time to pay',
    features: { units: 5, provider: 'stripe' },
    acts: [
      ['a buyer reserves in %', /1 lamp/],
      ['the buyer waits for a turn at Stripe to pay %', /more time to pay$/],
      ['the buyer pays %', /paid$/],
    ],
  },
  {
    name: 'disputes that are won, lost and reversed',
    features: { units: 5, provider: 'stripe', tax: true },
    acts: [
      buy('1 lamp'),
      ['the buyer disputes the payment of %', /won$/],
      ['staff refund an amount of %', /100 go back$/],
      ['the merchant ships %', /^shipped$/],
      ['the buyer disputes the payment of %', /lost$/, 1],
      ['the bank reverses the chargeback of %', /again$/],
      buy('1 lamp'),
      ['the buyer disputes the payment of %', /lost$/, 1],
    ],
  },
  {
    name: 'units pass to the next session',
    features: { sessions: 'two open ones', alone: true },
    acts: [buy('1 lamp'), buy('1 lamp'), ['an operator closes %, so that the next session gets its units', /^done$/]],
  },
  {
    name: 'sessions share one stock',
    features: { products: ['lamp', 'ticket'], sessions: 'two open ones', stock: 'shared' },
    acts: [
      buy('1 lamp, 1 ticket'),
      buy('1 lamp', 1),
      ['an operator closes %, so that the next session gets its units', /^done$/],
    ],
  },
  {
    name: 'a session keeps to its own stock',
    features: { sessions: 'two open ones', stock: 'own' },
    acts: [
      buy('1 lamp'),
      buy('1 lamp'),
      ['an operator closes %, so that the next session gets its units', /takes them$/],
    ],
  },
  {
    name: 'a withdrawal with goods and vouchers',
    features: { products: ['lamp', 'ticket'], tax: true },
    acts: [
      buy('1 lamp, 1 ticket'),
      buy('1 lamp', 1),
      ['the merchant changes the prices of % without a second person', /^done$/],
      ['the merchant withdraws % without an operator', /^done$/],
    ],
  },
  {
    name: 'queue entries',
    features: { products: ['lamp', 'ticket'], units: 2, queue: true, mails: true },
    acts: [
      buy('2 lamp, 1 ticket', 2),
      ['a buyer joins the queue of %', /for 1 lamp$/],
      ['the buyer deletes %', /^done$/],
      ['a buyer joins the queue of %', /for 1 lamp$/],
      ['a buyer joins the queue of %', /for 1 lamp$/],
      ['the buyer looks at %', /^it waits$/],
      ['the merchant corrects the size or the title of an item in %', /^ticket II$/, 1],
      ['the buyer picks a product for % again, and accepts its current price', /^ticket, done$/, 1],
      refundAll,
    ],
  },
  {
    name: 'a first-come sale with an expired and a refunded order',
    features: { units: 3, firstCome: true },
    acts: [
      ['a stranger tries to start a queue in %', /405/],
      buy('1 lamp'),
      refundAll,
      ['a buyer reserves in %', /1 lamp/],
      ['the time to pay % is over', /./],
      buy('1 lamp'),
    ],
  },
  {
    name: 'a declined free ticket',
    features: { mode: 'lottery', products: ['mug', 'free ticket'], units: 2 },
    acts: [
      ['more buyers enter % than it has units', /^12 entries$/],
      ['the time to enter % is over', /closed$/],
      ['staff or the merchant let the draw of % go ahead', /^done$/],
      winners(4),
      ['the winner declines the free %', /^the order ends$/],
      winners(5),
    ],
  },
  {
    name: 'a hoarder',
    features: { unpaidReservations: 2, units: 5, mails: true },
    acts: [
      ['a hoarder reserves and cancels in % up to the limit, and the support resets the count', /reset gets order 3$/],
    ],
  },
  {
    name: 'the limit of a product',
    features: { products: ['lamp', 'mug'], variants: true, productLimit: 2, mails: true },
    acts: [
      ['a buyer reserves one size after the other in %, and gives one back at the limit', /gets order 3$/],
      ['a buyer buys in %', /refused with 409 \(The purchase limit for this product/, 5],
      buy('1 lamp, 1 mug'),
    ],
  },
  {
    name: 'shipping fees',
    features: { products: ['lamp', 'ticket'], units: 5, shipping: 'a fee', tax: true, feeTax: 'fixed' },
    acts: [
      buy('1 lamp', 1),
      ['the buyer wants % in a country that is not served', /does not ship to Switzerland/],
      ['the merchant tries to raise the shipping fee of %', /refused with 409/],
      ['staff refund the shipping fee of %', /^the fee, 350 go back$/],
      ['staff refund the shipping fee of %', /already been refunded/],
      buy('1 lamp, 1 ticket'),
      ['staff refund one unit of %', /^lamp, 1000 go back$/],
      buy('1 lamp, 1 ticket'),
      buy('1 lamp, 1 ticket'),
      ['the merchant ships %', /^shipped$/],
      ['an operator withdraws %', /^done$/],
    ],
  },
  {
    name: 'a raffle',
    features: { mode: 'lottery', products: ['ticket'], units: 2, partner: true, alone: true },
    acts: [
      ['more buyers enter % than it has units', /^6 entries$/],
      ['more buyers enter % than it has units', /^6 entries$/],
      ['the buyer takes % back', /deleted$/, 1],
      ['an operator blocks a spelling of %, and lifts the block', /counts again$/, 2],
      ['the buyer enters again, with another spelling and any product, and so changes %', /^ticket$/, 2],
      ['the time to enter % is over', /closed$/],
      ['the buyer takes % back', /out$/],
      ['staff or the merchant let the draw of % go ahead', /^done$/],
      ['an operator blocks a spelling of %, and lifts the block', /counts again$/, 1],
      ['an operator stops all selling while the buyer cancels %', /released/],
      winners(3),
      ['an operator stops all selling while the buyer pays %', /paid$/],
      refundAll,
      ['an operator changes the stock of %', /^1 ticket, done$/],
      ['a buyer tries to get past the draw of %', /403.*409/],
      ['the partner sells a %', /^FAILED/],
      winners(5),
      ['an operator withdraws %', /^done$/],
    ],
  },
  {
    name: 'buyers withdraw',
    features: { products: ['lamp', 'ticket'], units: 5, terms: true, shipping: 'a fee', tax: true },
    acts: [
      buy('2 lamp, 1 ticket', 2),
      withdraw('number 1, of 1 lamp', 1),
      ['the merchant answers the oldest open withdrawal from %', /^number 1$/],
      withdraw('number 2, of 1 lamp', 1),
      ['staff refund one unit of %', /^lamp, 1000 go back$/],
      withdraw('number 3, of 1 ticket', 4),
      ['the buyer shows a code of % at the till', /refused with 409/],
      ['staff refund an amount of %', /100 go back$/],
      buy('1 lamp', 1),
      withdraw('number 1, of 1 lamp'),
      ['staff refund one unit of %', /^lamp, 1000 go back$/],
      buy('1 lamp, 1 ticket'),
      withdraw('number 1, of 1 lamp, 1 ticket'),
      ['the merchant settles the oldest open withdrawal from %', /1950 go back, and the order ends$/],
    ],
  },
  {
    name: 'the offer changes',
    features: { variants: true, mails: true, terms: true, latePayment: 'reacquire' },
    acts: [
      buy('1 lamp'),
      ['a buyer reserves in %', /1 lamp/],
      ['the time to pay % is over', /payment-timeout/],
      ['the merchant corrects the size or the title of an item in %', /^Runner \(44\)$/],
      ['% gets another company and other terms', /^Walk 2 Ltd$/],
      ["the shop's checkout takes the money for %", /late: it buys order 3, paid$/],
      buy('1 lamp'),
    ],
  },
  {
    name: 'addresses, a surplus and an erasure',
    features: { products: ['lamp', 'mug'], shipping: 'a fee', tax: true, recipient: 'address' },
    acts: [
      ['a buyer reserves in %', /1 lamp, 1 mug, for/],
      ["the shop's checkout takes the money for %", /paid$/],
      ['the buyer cancels the paid %', /^the order ends$/],
      ['a buyer reserves in %', /1 lamp, for/, 1],
      ["the shop's checkout takes too much for %, and staff return the surplus", /^1850, paid$/],
      ['staff refund one unit of %', /^lamp, units: missing, 1000 go back$/, 18],
      buy('1 lamp, 1 mug'),
      ['the buyer says who gets %', /^done$/],
      ['the buyer cancels the paid %', /refused with 409/],
      ['an operator closes %', /^done$/],
      ['an operator erases the buyer of %', /refused with 409/],
      ['an operator erases the buyer of %', /given up$/, 1],
    ],
  },
  ...realProviders.map(moneyAt),
];
