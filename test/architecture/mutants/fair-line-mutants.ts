import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const reserver = 'apps/seckill/src/reserve/place-reserver.int-spec.ts';
const simulation = { path: 'test/integration/waiting-line/places-decide.int-spec.ts', name: 'in the simulated sale' };

/** The waiting line and the waitlist serve buyers in their order, and an export proves it. */
export const fairLineMutants: readonly Mutant[] = [
  {
    name: 'line-speed-wins',
    guard: 'a number leaves enough units for the lower ones',
    file: 'apps/seckill/src/waiting-line/claims/claims.ts',
    find: '+ quantity <= item.available) continue',
    replace: '+ quantity <= Infinity) continue',
    test: { path: reserver, name: 'a number waits while lower ones could take its units' },
  },
  {
    name: 'line-late-buyer-first',
    guard: 'a late buyer does not take the units that were kept for buyers in time',
    file: 'apps/seckill/src/waiting-line/claims/claim.lua',
    find: 'math.max(number, servedTo, decidingTo), now',
    replace: 'number, joinedAt',
    test: { path: 'apps/seckill/src/waiting-line/claims/claim.store.int-spec.ts', name: 'leaves the last unit' },
  },
  {
    name: 'line-refusal-uses-place',
    guard: 'a place is lost only by a reservation',
    file: 'apps/seckill/src/waiting-line/claims/settle.lua',
    find: "one.outcome == 'reserved' then",
    replace: "one.outcome ~= 'waits' then",
    test: simulation,
  },
  {
    name: 'line-returns-to-passers-by',
    guard: 'units that return wait for the numbers that have stayed',
    file: 'apps/seckill/src/waiting-line/claims/claim.lua',
    find: 'isRecalled = untilMs == 0 or untilMs > nowMs',
    replace: 'isRecalled = false',
    test: simulation,
  },
  {
    name: 'line-place-for-each-spelling',
    guard: 'one person has one place',
    file: 'apps/gateway/src/entry/waiting-line/waiting-line.client.ts',
    find: 'const person = personKeyInSale(document, accountId)',
    replace: 'const person = accountId',
    test: simulation,
  },
  {
    name: 'line-place-used-twice',
    guard: 'a buyer who cancels and reserves again comes last',
    file: 'apps/seckill/src/waiting-line/claims/claim.lua',
    find: 'if number > 0 and isUsed(pseudonym, number, hasReserved) then number = 0 end',
    replace: '',
    test: { path: reserver, name: 'a place is used once' },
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
    file: 'apps/seckill/src/waiting-line/beacon/beacon.client.ts',
    find: 'if (!(await isSigned(chain, round, signature)))',
    replace: 'if (false)',
    test: {
      path: 'apps/seckill/src/waiting-line/beacon/beacon.client.int-spec.ts',
      name: 'and the second server takes over',
    },
  },
  {
    name: 'many-numbers',
    guard: 'an account has one number, however often it asks',
    file: 'apps/seckill/src/waiting-line/join.lua',
    find: "redis.call('HGET', numbersKey, pseudonym)",
    replace: 'false',
    test: {
      path: 'apps/seckill/src/waiting-line/waiting-line.int-spec.ts',
      name: 'puts accounts into the draw once, however often they ask',
    },
  },
];
