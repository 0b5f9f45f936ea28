import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const pages = 'test/browser/storefront/choice.int-spec.ts';

/** Mutants of the choice that a page reserves at the buyer's turn, and of a sale that does not load. */
export const choiceMutants: readonly Mutant[] = [
  {
    name: 'choice-sent-before-turn',
    guard: 'a choice is sent only at the turn',
    file: 'apps/storefront/src/sale/use-turn.ts',
    find: ' && laterIn(view) === null',
    replace: '',
    test: { path: pages, name: 'is reserved at the turn and not before' },
  },
  {
    name: 'choice-stays-after-success',
    guard: 'a reserved choice is removed',
    file: 'apps/storefront/src/sale/use-purchase.ts',
    find: '!items.some(({ itemId }) => itemId === one.itemId)',
    replace: 'one.quantity > 0',
    test: { path: pages, name: 'is reserved at the turn and not before' },
  },
  {
    name: 'choice-for-foreign-login',
    guard: "a guest's choice is reserved only for a login in the same tab",
    file: 'apps/storefront/src/sale/use-choice.ts',
    find: 'if (isOwnLogin(logins))',
    replace: 'if (logins)',
    test: { path: pages, name: 'is not reserved for an account that logs in in another tab' },
  },
  {
    name: 'choice-for-next-account',
    guard: 'a choice belongs to one account',
    file: 'apps/storefront/src/sale/use-choice.ts',
    find: " ${account ?? ''}`",
    replace: ' `',
    test: { path: pages, name: 'is not reserved for the next account' },
  },
  {
    name: 'choice-reserved-again',
    guard: 'a page that got no answer looks for the reservation first',
    file: 'apps/storefront/src/sale/use-turn.ts',
    find: 'if (made) return onFound(made.id, items);',
    replace: '',
    test: { path: pages, name: 'is not reserved again if the page was closed' },
  },
  {
    name: 'basket-reserved-unasked',
    guard: 'a selection in an open sale waits for a press',
    file: 'apps/storefront/src/sale/use-purchase.ts',
    find: 'isAsked: later !== null',
    replace: 'isAsked: true',
    test: { path: pages, name: 'waits for a press, names the item' },
  },
  {
    name: 'refused-choice-sent-again',
    guard: 'a refused choice waits for a press',
    file: 'apps/storefront/src/sale/use-purchase.ts',
    find: '!isByPress && !passing.includes(result.code)',
    replace: 'false',
    test: { path: pages, name: 'that is refused at the turn is not sent again' },
  },
  {
    name: 'choice-beyond-limit',
    guard: "a choice keeps the sale's limit",
    file: 'apps/storefront/src/sale/choice.ts',
    find: 'limits.perAccount ?? Infinity',
    replace: 'Infinity',
    test: { path: pages, name: 'replaces the first item if the sale allows only one' },
  },
  {
    name: 'press-for-next-account',
    guard: 'a press is sent only for the account that has made it',
    file: 'libs/client/src/reserve/reserve.ts',
    find: '(await client.account()) !== account',
    replace: 'false',
    test: {
      path: 'libs/client/src/reserve/reserve.spec.ts',
      name: 'is not sent for an account that has logged in since',
    },
  },
  {
    name: 'unknown-sale-polled',
    guard: 'the client stops asking for a sale that does not exist',
    file: 'libs/client/src/session/first-load.ts',
    find: 'refusal.status === 404 || ',
    replace: '',
    test: { path: 'libs/client/src/session/first-load.spec.ts', name: 'because it does not exist says so' },
  },
  {
    name: 'outage-taken-for-cors',
    guard: 'an origin counts as blocked only if it cannot read any answer',
    file: 'libs/client/src/session/blocked-origin.ts',
    find: " && !(await client.request('/v1/time', { anonymous: true })).ok",
    replace: '',
    test: { path: 'libs/client/src/session/first-load.spec.ts', name: 'is asked for again, with longer pauses' },
  },
];
