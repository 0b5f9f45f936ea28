import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

/** Mutants of the client library for the pages of shops. */
export const clientMutants: readonly Mutant[] = [
  {
    name: 'client-forgets-press',
    guard: 'the client stores the idempotency key before it sends the request',
    file: 'libs/client/src/reserve/reserve.ts',
    find: 'writeAttempt(client, name, attempt);',
    replace: '',
    test: { path: 'libs/client/src/reserve/reserve.spec.ts', name: 'after a lost answer uses the same key' },
  },
  {
    name: 'client-drops-uncertain-key',
    guard: 'the client drops a key only after a proof that it holds no units',
    file: 'libs/client/src/reserve/reserve.ts',
    find: 'if (!mayHold) client.storage.removeItem(name);',
    replace: 'client.storage.removeItem(name);',
    test: {
      path: 'libs/client/src/reserve/reserve.spec.ts',
      name: 'keeps the key of a lost answer until a refusal proves that it holds nothing',
    },
  },
  {
    name: 'client-shows-older-version',
    guard: 'the client never shows an older version of a reservation',
    file: 'libs/client/src/follow/follow.ts',
    find: 'reservation.version > shown.version ||',
    replace: 'reservation.version !== shown.version ||',
    test: {
      path: 'libs/client/src/follow/follow.spec.ts',
      name: 'is read from a stream, without polling, and never in an older version',
    },
  },
  {
    name: 'asks-for-paid-money',
    guard: 'a page does not ask for money that the buyer has already paid',
    file: 'libs/client/src/session/sale-view.ts',
    find: " && payment !== 'confirming'",
    replace: '',
    test: {
      path: 'libs/client/src/session/sale-session.spec.ts',
      name: 'knows that the buyer has paid before the provider has confirmed it, and asks until that has changed',
    },
  },
  {
    name: 'old-stock-after-opening',
    guard: 'a page that was open before the opening loads the stock again at the opening',
    file: 'libs/client/src/session/sale-session.ts',
    find: 'this.lookIn(1_000 * Math.random());',
    replace: 'void 0;',
    test: {
      path: 'libs/client/src/session/sale-session.spec.ts',
      name: 'shows numbers that are at most two seconds old while the sale sells',
    },
  },
  {
    name: 'reservations-asked-once',
    guard: 'a page asks again for the reservations if the request has failed',
    file: 'libs/client/src/session/my-reservations.ts',
    find: 'reloads.after(answer);',
    replace: '',
    test: {
      path: 'libs/client/src/session/sale-session.spec.ts',
      name: 'shows the reservations after a page load',
    },
  },
  {
    name: 'reservations-hidden-by-cache',
    guard: 'only the clock of the platform decides that there can be no reservations yet',
    file: 'libs/client/src/session/sale-session.ts',
    find: 'await synced;',
    replace: 'void 0;',
    test: {
      path: 'libs/client/src/session/sale-session.spec.ts',
      name: 'shows the reservations after a page load',
    },
  },
];
