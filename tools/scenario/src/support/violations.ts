import { raffleDigest, seedHash } from '@floodgate/contracts';

import type { ViolationKind, SeenRaffle } from '../verdict/evidence.js';
import {
  accepted,
  addResponses,
  responseOf,
  attempt,
  bought,
  itemA,
  itemB,
  order,
  orderOf,
  setItem,
  setOrder,
  type SaleRecords,
} from './fake-sale.js';

const ranked = ['c', 'a', 'b'].map((pseudonym, at) => ({ pseudonym, itemId: 'S-1', number: at + 1 }));
const wins = (...accounts: string[]) => ({ orders: accounts.map((account) => ({ account, createdAt: '' })) });

/** Adds a raffle that has no violation but these changes. */
const raffleWith = (changes: Partial<SeenRaffle>) => (sale: SaleRecords) => {
  sale.raffle = {
    promised: { seedHash: seedHash('ab'), digest: raffleDigest([1, 2, 0].map((at) => ranked[at]!)) },
    seed: 'ab',
    round: null,
    drawnAtMs: 0,
    ranked,
    verifier: ['verified'],
    ...wins('c', 'a'),
    entrants: new Map(ranked.map((entry) => [entry.pseudonym, entry])),
    ...changes,
  };
};
const reported = (itemId: string, number: number) => raffleWith({ entrants: new Map([['b', { itemId, number }]]) });

/** Changes with exactly one violation each, and the violations that the checker must report. */
export const violations: {
  name: string;
  apply: (sale: SaleRecords) => void;
  found: Partial<Record<ViolationKind, number>>;
}[] = [
  {
    name: 'a key with two reservations',
    apply: (w) => addResponses(w, 'k1', accepted('S.r9', 1)),
    found: { duplicated: 1 },
  },
  { name: 'a key admitted twice', apply: (w) => addResponses(w, 'k1', accepted('S.r1', 7)), found: { duplicated: 1 } },
  {
    name: 'a refusal after a 202',
    apply: (w) => addResponses(w, 'k1', responseOf('SOLD_OUT', { itemId: 'S-1', remaining: 0 })),
    found: { lost: 1 },
  },
  {
    name: 'one reservation for two keys',
    apply: (w) => attempt(w, 'k4', 'dan', [['S-1', 2]], [accepted('S.r1', 9)]),
    found: { duplicated: 1 },
  },
  {
    name: 'one number for two reservations',
    apply: (w) => {
      attempt(w, 'k4', 'dan', [['S-2', 1]], [accepted('S.r4', 1)]);
      bought(w, 'k4', 'S.r4', { state: 'RELEASED', reason: 'payment-timeout' });
    },
    found: { duplicated: 1 },
  },
  {
    name: 'sold out while enough were left',
    apply: (w) => addResponses(w, 'k3', responseOf('SOLD_OUT', { itemId: 'S-1', remaining: 2 })),
    found: { unexplained: 1 },
  },
  {
    name: 'sold out for an item that was not asked for, with some left',
    apply: (w) => addResponses(w, 'k3', responseOf('SOLD_OUT', { itemId: 'S-2', remaining: 1 })),
    found: { unexplained: 1 },
  },
  {
    name: 'a 202 without an order',
    apply: (w) => {
      w.orders = w.orders.filter((one) => one.id !== 'S.r2');
    },
    found: { lost: 1 },
  },
  { name: 'a reservation listed twice', apply: (w) => w.orders.push(orderOf(w, 'S.r2')), found: { duplicated: 1 } },
  {
    name: 'a 202 taken back',
    apply: (w) => {
      setOrder(w, 'S.r2', { reason: 'order-rejected' });
      w.purchases.get('S.r2')!.shown.at(-1)!.reason = 'order-rejected';
    },
    found: { lost: 1 },
  },
  {
    name: 'a 202 taken back for the warehouse',
    apply: (w) => {
      setOrder(w, 'S.r2', { reason: 'out-of-inventory' });
      w.purchases.get('S.r2')!.shown.at(-1)!.reason = 'out-of-inventory';
    },
    found: { lost: 1 },
  },
  {
    name: 'other items than asked',
    apply: (w) => setOrder(w, 'S.r2', { items: orderOf(w, 'S.r2').items.slice(1) }),
    found: { unexplained: 1 },
  },
  {
    name: 'another amount',
    apply: (w) => setOrder(w, 'S.r1', { amount: { amount: 1, currency: 'GBP' } }),
    found: { unexplained: 1 },
  },
  {
    name: 'an order without a buyer',
    apply: (w) => w.orders.push(order('S.r8', [{ itemId: 'S-2', quantity: 1 }], 'ORDERED')),
    found: { unexplained: 1 },
  },
  {
    name: 'an order of a refused buyer',
    apply: (w) => {
      attempt(
        w,
        'k4',
        'dan',
        [['S-2', 1]],
        [responseOf('OUTCOME_UNKNOWN', { rid: 'S.r4' }), responseOf('LIMIT_REACHED')],
      );
      w.orders.push(order('S.r4', [{ itemId: 'S-2', quantity: 1 }], 'ORDERED'));
    },
    found: { unexplained: 1 },
  },
  {
    name: 'more sold than offered',
    apply: (w) => {
      w.items = [{ ...itemA, quota: 1 }, itemB];
      setItem(w, 0, { quota: 1, available: -1 });
    },
    found: { oversold: 1 },
  },
  { name: 'an audit that counts other sales', apply: (w) => setItem(w, 0, { sold: 1 }), found: { unexplained: 1 } },
  { name: 'units without a fate', apply: (w) => setItem(w, 1, { available: 4 }), found: { unexplained: 1 } },
  {
    name: 'another quota than offered',
    apply: (w) => setItem(w, 1, { quota: 6, available: 6 }),
    found: { unexplained: 1 },
  },
  {
    name: 'an item that the audit forgot',
    apply: (w) => {
      w.audit.items.pop();
    },
    found: { unexplained: 1 },
  },
  {
    name: 'more than the limit of an item',
    apply: (w) => {
      w.items = [{ ...itemA, perAccount: 1 }, itemB];
    },
    found: { oversold: 1 },
  },
  {
    name: 'more than the limit of the sale',
    apply: (w) => {
      w.perAccount = 1;
    },
    found: { oversold: 1 },
  },
  {
    name: 'paid without a payment',
    apply: (w) => {
      w.purchases.get('S.r1')!.payment = 'opened';
    },
    found: { unexplained: 1 },
  },
  {
    name: 'paid after a cancellation',
    apply: (w) => {
      w.purchases.get('S.r1')!.cancelled = true;
    },
    found: { unexplained: 1 },
  },
  {
    name: 'a capture without a payment of ours',
    apply: (w) => {
      w.audit.payments.captured = 2;
    },
    found: { unexplained: 1 },
  },
  {
    name: 'paid for its buyer, released in the records',
    apply: (w) => {
      setOrder(w, 'S.r1', { state: 'RELEASED', reason: 'payment-timeout' });
      setItem(w, 0, { sold: 0, available: 3 });
      w.audit.payments.captured = 0;
    },
    found: { lost: 1, unexplained: 1 },
  },
  {
    name: 'released for its buyer with another reason',
    apply: (w) => setOrder(w, 'S.r2', { reason: 'cancelled-by-buyer' }),
    found: { unexplained: 1 },
  },
  {
    name: 'an account with two ranks',
    apply: (w) => w.line.entries.get('eve')!.ranks.add(6),
    found: { duplicated: 1 },
  },
  {
    name: 'two accounts with the same rank',
    apply: (w) => w.line.entries.set('zoe', w.line.entries.get('eve')!),
    found: { duplicated: 1 },
  },
  {
    name: 'ranks that do not follow from the draw',
    apply: (w) => {
      w.line.entries.get('ann')!.ranks = new Set([2]);
      w.line.entries.get('bob')!.ranks = new Set([1]);
    },
    found: { unexplained: 1 },
  },
  {
    name: 'a seed that was not promised',
    apply: (w) => {
      w.line.looks[0]!.line.seedHash = seedHash('00');
    },
    found: { unexplained: 1 },
  },
  {
    name: 'a draw with an entry that no buyer made',
    apply: (w) => w.line.entries.delete('cid'),
    found: { unexplained: 1 },
  },
  {
    name: 'a worse rank that was served while a better one waited',
    apply: (w) => {
      w.line.entries.get('eve')!.wonAtMs = 15;
    },
    found: { unexplained: 1 },
  },
  { name: 'a raffle with another seed', apply: raffleWith({ seed: 'cd' }), found: { unexplained: 1 } },
  {
    name: 'a raffle with another list',
    apply: raffleWith({ ranked: [...ranked, { pseudonym: 'd', itemId: 'S-1', number: 4 }] }),
    found: { unexplained: 1 },
  },
  { name: 'an entry that is listed with another item', apply: reported('S-2', 3), found: { lost: 1 } },
  { name: 'an entry that was told another number', apply: reported('S-1', 1), found: { unexplained: 1 } },
  { name: 'a skipped number', apply: raffleWith(wins('c', 'b')), found: { lost: 1 } },
  { name: 'an entry with two orders', apply: raffleWith(wins('c', 'c')), found: { duplicated: 1 } },
  { name: 'a rejected export', apply: raffleWith({ verifier: ['NOT verified'] }), found: { unexplained: 1 } },
];
