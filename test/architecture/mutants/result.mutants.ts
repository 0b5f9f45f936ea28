import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const tallies = 'apps/gateway/src/figures/attempt-tallies';
const result = 'apps/order/src/records/result';
const earlierRefunds = 'apps/order/src/records/result/earlier-refunds.sql.ts';

/** Mutants of the result of a sale. */
export const resultMutants: readonly Mutant[] = [
  {
    name: 'result-blames-first-item',
    guard: 'an attempt that is refused unread counts for no item',
    file: `${tallies}.ts`,
    find: " || reason === 'sale-sold-out'",
    replace: '',
    test: { path: `${tallies}.spec.ts`, name: 'only the attempts that asked for it' },
  },
  {
    name: 'result-grows-after-end',
    guard: 'attempts after the end do not change the result',
    file: `${tallies}.ts`,
    find: "refusal?.code === 'SALE_ENDED'",
    replace: 'false',
    test: { path: `${tallies}.spec.ts`, name: 'does not change after the end' },
  },
  {
    name: 'result-takes-older-tally',
    guard: 'an overtaken tally changes nothing',
    file: `${result}/attempt-tally.store.ts`,
    find: 'WHERE excluded.attempts > t.attempts',
    replace: '',
    test: { path: `${result}/result.int-spec.ts`, name: 'adds the tallies of all gateways' },
  },
  {
    name: 'result-sells-earlier-refunds',
    guard: 'units that an earlier release has refunded by item are not sold',
    file: earlierRefunds,
    find: "AND cause = 'refund' GROUP",
    replace: 'AND false GROUP',
    test: { path: `${result}/result.int-spec.ts`, name: 'are not sold once they are refunded' },
  },
  {
    name: 'result-subtracts-refunds-twice',
    guard: 'refunded units that the ledger has are not subtracted again',
    file: earlierRefunds,
    find: 'greatest(0, m.units - ',
    replace: 'greatest(0, m.units - 0 * ',
    test: { path: `${result}/result.int-spec.ts`, name: 'are not sold once they are refunded' },
  },
  {
    name: 'result-totals-for-strangers',
    guard: 'merchants see only the totals of their own sales',
    file: `${result}/sale-totals.ts`,
    find: 'maySeeSale(actor, row)',
    replace: 'true',
    test: { path: `${result}/result.int-spec.ts`, name: 'is hidden from other merchants' },
  },
];
