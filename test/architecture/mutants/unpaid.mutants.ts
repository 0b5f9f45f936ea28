import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const reserve = 'apps/seckill/src/stock/reserve.lua';
const rule = 'apps/order/src/purchase/order/abandoned.ts';
const redis = 'apps/seckill/src/stock/reserve.unpaid.int-spec.ts';
const postgres = 'apps/order/src/purchase/unpaid/unpaid.int-spec.ts';

/** Mutants of the limits against hoarding. */
export const unpaidMutants: readonly Mutant[] = [
  {
    name: 'unpaid-limit-ignored',
    guard: 'Redis refuses an account with too many unpaid reservations',
    file: reserve,
    find: "'|#unpaid') >= unpaidMax",
    replace: "'|#unpaid') > unpaidMax",
    test: { path: redis, name: 'counts open ones of all spellings' },
  },
  {
    name: 'unpaid-refuses-late-payment',
    guard: 'a buyer whose payment came late is not refused for unpaid reservations',
    file: reserve,
    find: "return gate == 'clear' and not string.find",
    replace: 'return not string.find',
    test: { path: redis, name: 'does not refuse late payments or sales partners' },
  },
  {
    name: 'unpaid-refuses-partner',
    guard: "a partner's order can have more vouchers than the limit",
    file: reserve,
    find: "not string.find(person, '^partner:') and ",
    replace: '',
    test: { path: redis, name: 'does not refuse late payments or sales partners' },
  },
  {
    name: 'unpaid-counts-again',
    guard: 'a late message does not count a paid or forgiven reservation again',
    file: 'apps/seckill/src/stock/sync.lua',
    find: "if mark == '0' or (mark == '1' and counts) then",
    replace: "if mark == (counts and '1' or '0') then",
    test: { path: redis, name: 'follows Postgres in any sequence' },
  },
  {
    name: 'unpaid-forgotten-in-rebuild',
    guard: 'a rebuild counts the reservations that Postgres has not decided',
    file: 'apps/seckill/src/stock/recount.lua',
    find: "if limitsUnpaid and settled == '0' then",
    replace: 'if false then',
    test: { path: redis, name: 'holds after a rebuild' },
  },
  {
    name: 'unpaid-keeps-erased-name',
    guard: 'an erasure renames the count of unpaid reservations',
    file: 'apps/seckill/src/stock/rename-buyer.lua',
    find: "{ '', '|#unpaid' }",
    replace: "{ '' }",
    test: { path: redis, name: 'no name after an erasure' },
  },
  {
    name: 'unpaid-blames-buyer',
    guard: 'orders that staff or the platform have ended do not count',
    file: rule,
    find: ' && buyersCauses.includes(causeOf(order))',
    replace: ' && causeOf(order) !== null',
    test: { path: postgres, name: 'count only what the buyer has caused' },
  },
  {
    name: 'unpaid-counts-stuck-order',
    guard: 'a stuck order that its buyer gives up does not count',
    file: rule,
    find: ' && !wasStuck',
    replace: '',
    test: { path: postgres, name: 'count only what the buyer has caused' },
  },
  {
    name: 'unpaid-in-every-sale',
    guard: 'a sale without the limit has the same messages as before',
    file: 'apps/order/src/purchase/steps/create-order.ts',
    find: 'sale.unpaidMax === null ? orders',
    replace: 'sale.unpaidMax === 0 ? orders',
    test: { path: postgres, name: 'add nothing to the messages' },
  },
  {
    name: 'unpaid-wish-served',
    guard: 'the waitlist gives no unit to an account with too many unpaid reservations',
    file: 'apps/order/src/purchase/wish/serve-wishes.ts',
    find: '(isNext && (await this.unpaid',
    replace: '(false && (await this.unpaid',
    test: { path: postgres, name: 'keep an account off the waitlist' },
  },
  {
    name: 'unpaid-forgiven-after-end',
    guard: 'nothing is forgiven in a sale whose records may be erased or purged',
    file: 'apps/order/src/purchase/unpaid/unpaid.controller.ts',
    find: "state === 'ENDED' || ",
    replace: '',
    test: { path: postgres, name: 'are not forgiven when the sale is over' },
  },
  {
    name: 'sale-raises-attempt-limit',
    guard: "a sale cannot allow more attempts than the operator's switch",
    file: 'apps/gateway/src/limits/attempt-limits.ts',
    find: 'Math.min(',
    replace: 'Math.max(',
    test: { path: 'apps/gateway/src/limits/limits.spec.ts', name: 'are limited by the lower of the sale' },
  },
];
