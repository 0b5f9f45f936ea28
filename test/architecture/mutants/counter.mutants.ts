import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const steering = 'apps/promotion/src/sale/merchant-steering.int-spec.ts';
const gateway = 'apps/gateway/src/admin/stock.controller.spec.ts';
const till = 'apps/order/src/delivery/codes/redeem-at-till.int-spec.ts';

/** Mutants of what merchants do themselves: pause, recall, add units, and redeem at the counter. */
export const counterMutants: readonly Mutant[] = [
  {
    name: 'merchant-resumes-any-pause',
    guard: "a merchant cannot end an operator's pause",
    file: 'apps/promotion/src/sale/sale.transitions.ts',
    find: 'isAsOwner && !sale.pausedByMerchant',
    replace: 'false',
    test: { path: steering, name: 'can be ended by the merchant only' },
  },
  {
    name: 'merchant-pauses-any-sale',
    guard: 'merchants pause only their own sales',
    file: 'apps/promotion/src/sale/sale.transitions.ts',
    find: 'if (isOwner(sale, actor)) {',
    replace: '{',
    test: { path: steering, name: 'can be ended by the merchant only' },
  },
  {
    name: 'pause-stays-the-merchants',
    guard: 'the end of a pause forgets whose it was',
    file: 'apps/promotion/src/migrations/1775000067601-paused-by-merchant.migration.ts',
    find: 'NEW.paused_by_merchant := false;',
    replace: '',
    test: { path: steering, name: 'of an earlier release' },
  },
  {
    name: 'activity-approved-unread',
    guard: 'an approval counts only for the revision that was read',
    file: 'apps/promotion/src/activity/judge-sessions.ts',
    find: 'seenRevision !== revisionOf(sales)',
    replace: 'false',
    test: { path: steering, name: 'outdates what the approver has read' },
  },
  {
    name: 'merchant-removes-units',
    guard: 'only operators remove units',
    file: 'libs/contracts/src/requests/rights.ts',
    find: 'return delta < 0 ?',
    replace: 'return delta < -Infinity ?',
    test: { path: gateway, name: 'of a merchant reaches the order service' },
  },
  {
    name: 'gateway-passes-any-stock-change',
    guard: "the gateway checks a merchant's change of stock, which an older order service does not",
    file: 'apps/gateway/src/admin/stock.controller.ts',
    find: 'if (refusal) return refusal;',
    replace: '',
    test: { path: gateway, name: 'of a merchant reaches the order service' },
  },
  {
    name: 'order-takes-any-stock-change',
    guard: 'merchants add units only to their own sales',
    file: 'apps/order/src/stock/stock-change/change-stock.ts',
    find: 'if (forbidden) return forbidden;',
    replace: '',
    test: { path: 'apps/order/src/stock/stock-change/stock-change.int-spec.ts', name: 'can add units to an own sale' },
  },
  {
    name: 'till-replays-any-reference',
    guard: 'a second use of a code is no repetition',
    file: 'apps/order/src/delivery/codes/redeem-at-till.controller.ts',
    find: '[actor.accountId, reference, codes]',
    replace: '[actor.accountId, codes]',
    test: { path: till, name: 'gets the same answer for the same reference' },
  },
  {
    name: 'counter-calls-refunded-code-valid',
    guard: 'the counter does not call a refunded code valid',
    file: 'apps/order/src/delivery/codes/redeem-at-till.controller.ts',
    find: 'if (isRefused || spare)',
    replace: 'if ((isRefused || spare) && code.codeId < 0)',
    test: { path: till, name: 'sees that the code of a refunded order' },
  },
  {
    name: 'till-guesses-a-code',
    guard: 'a code in another spelling counts only if it is the only match',
    file: 'apps/order/src/delivery/codes/code-finder.ts',
    find: 'matches.length === 1',
    replace: 'matches.length > 0',
    test: { path: till, name: 'finds a code in small letters' },
  },
];
