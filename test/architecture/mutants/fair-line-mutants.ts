import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const reserver = 'apps/seckill/src/reserve/queue-reserver.int-spec.ts';

/** The waiting line and the waitlist serve buyers in their order, and an export proves it. */
export const fairLineMutants: readonly Mutant[] = [
  {
    name: 'loaded-lane-forgets-queue',
    guard: 'direct buyers cannot pass the queue after Redis has lost a lane',
    file: 'apps/seckill/src/fence/lane-loader.ts',
    find: 'each.load.hasQueue || now.hasQueue',
    replace: 'false',
    test: { path: reserver, name: 'gets units only with a grant' },
  },
  {
    name: 'granted-attempt-refused',
    guard: 'a refused request never becomes an order',
    file: 'apps/seckill/src/reserve/queue-reserver.ts',
    find: "? result : { word: 'outcome-unknown' }",
    replace: '? result : result',
    test: { path: reserver, name: 'is never refused once it may have a grant' },
  },
  {
    name: 'early-turns',
    guard: 'a number that is not called yet gets nothing',
    file: 'apps/gateway/src/entry/waiting-line/turns.ts',
    find: 'number > 0 && number <= counter + perSecond',
    replace: 'number > 0',
    test: {
      path: 'apps/gateway/src/entry/waiting-line/waiting-line.spec.ts',
      name: 'that is not called yet gets nothing, and is told when to come',
    },
  },
  {
    name: 'refunded-unit-skips-waitlist',
    guard: 'a freed unit is kept for the waitlist',
    file: 'apps/order/src/purchase/ending/refund-stock.ts',
    find: 'raised.length === 0 ||',
    replace: 'raised.length >= 0 ||',
    test: { path: 'apps/order/src/purchase/ending/refund-stock.int-spec.ts', name: 'goes to the waitlist' },
  },
  {
    name: 'wish-cart-served-too-early',
    guard: 'a cart keeps its rank until all of its items are available',
    file: 'apps/order/src/purchase/waitlist/waitlist.service.ts',
    find: 'items.every(({ itemId, quantity })',
    replace: 'items.some(({ itemId, quantity })',
    test: {
      path: 'test/integration/queue/waitlist-winners.int-spec.ts',
      name: 'the same winners as the reference model',
    },
  },
  {
    name: 'wish-units-free-in-between',
    guard: 'Redis gets the closed order and that of the waitlist entry in one message, so the unit is never free',
    file: 'apps/order/src/purchase/place-order/purchase.service.ts',
    find: 'this.undo(combined, purchases,',
    replace: 'this.undo(work, purchases,',
    test: {
      path: 'apps/order/src/purchase/waitlist/waitlist.service.int-spec.ts',
      name: 'get the units of closed orders in their sequence, in the same transaction and in one message',
    },
  },
  {
    name: 'wish-takes-promised-units',
    guard:
      'a waitlist entry gets only units that have just come back, because Redis may have promised the other free ones',
    file: 'apps/order/src/purchase/waitlist/waitlist.service.ts',
    find: 'this.inventory.existing(work, lane, freed.units)',
    replace: 'new Map([...freed.units.keys()].map((id) => [id, work.stock.get(lane, id).allotment]))',
    test: {
      path: 'apps/order/src/purchase/waitlist/waitlist.service.int-spec.ts',
      name: 'get no units that were free before, because Redis may have promised them to buyers',
    },
  },
  {
    name: 'wish-passes-limits',
    guard: 'a waitlist entry gives nobody more units than the limits allow',
    file: 'apps/order/src/purchase/waitlist/waitlist.service.ts',
    find: 'if (!mayHave(waitlistEntry, got))',
    replace: 'if (!mayHave)',
    test: {
      path: 'apps/order/src/purchase/waitlist/waitlist.service.int-spec.ts',
      name: 'count for the limit per address',
    },
  },
  {
    name: 'waitlist-ignores-the-line',
    guard: 'the waitlist serves lower numbers of the waiting line first',
    file: 'apps/order/src/purchase/waitlist/waitlist.store.ts',
    find: 'ORDER BY w."lineNumber", w.number',
    replace: 'ORDER BY w.number',
    test: { path: 'apps/order/src/purchase/waitlist/waitlist-rank.int-spec.ts', name: 'then the numbers' },
  },
  {
    name: 'waitlist-place-used-twice',
    guard: 'a buyer who has had an order goes to the end of the waitlist',
    file: 'apps/order/src/purchase/waitlist/waitlist-rank.ts',
    find: 'return isUsed',
    replace: 'return !orders',
    test: { path: 'apps/order/src/purchase/waitlist/waitlist-rank.int-spec.ts', name: 'uses a place once' },
  },
  {
    name: 'waitlist-place-of-another',
    guard: "another account's entry token gives no place on the waitlist",
    file: 'apps/gateway/src/reservation/line-numbers.ts',
    find: ' && claims.accountId === accountId',
    replace: '',
    test: { path: 'apps/gateway/src/reservation/waitlist.controller.spec.ts', name: 'own token' },
  },
  {
    name: 'added-units-pass-the-list',
    guard: 'added units and waves go to the waitlist first',
    file: 'apps/order/src/stock/stock-change/stock-recorder.ts',
    find: 'if (lanes === 1) await',
    replace: 'if (lanes === 0) await',
    test: {
      path: 'apps/order/src/purchase/waitlist/waitlist.service.int-spec.ts',
      name: 'get added units before Redis',
    },
  },
  {
    name: 'beacon-not-verified',
    guard: 'only the public beacon decides a draw, not a server that claims to have its round',
    file: 'apps/seckill/src/beacon/beacon.client.ts',
    find: 'if (!(await isSigned(chain, round, signature)))',
    replace: 'if (false)',
    test: {
      path: 'apps/seckill/src/beacon/beacon.client.int-spec.ts',
      name: 'and the second server takes over',
    },
  },
];
