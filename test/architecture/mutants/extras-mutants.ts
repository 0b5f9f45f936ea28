import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const queue = 'apps/order/src/queue';
const extras = `${queue}/dispatch/extras.int-spec.ts`;
const proof = 'apps/order/src/records/proof/queue-proof.int-spec.ts';

/** An extra never uses up a rank by itself, and a separate purchase leaves the rank alone. */
export const extrasMutants: readonly Mutant[] = [
  {
    name: 'extra-uses-up-rank',
    guard: 'a partial order includes a main item',
    file: `${queue}/dispatch/allocation.ts`,
    find: 'if (!part.some(isMain) && items.some(isMain)) return null;',
    replace: 'if (!part.some(isMain) && items.length === 0) return null;',
    test: { path: extras, name: 'the last pair goes to the entry just ahead' },
  },
  {
    name: 'entries-keep-outdated-extras',
    guard: "waiting entries follow the merchant's marks",
    file: `${queue}/edits/edit-review.ts`,
    find: 'updateExtras(tx, sale.saleId, entries,',
    replace: 'updateExtras(tx, sale.saleId, [],',
    test: { path: 'test/integration/queue/sale-edits.int-spec.ts', name: 'a waiting cart follows' },
  },
  {
    name: 'unpaid-buyer-enlarges-entry',
    guard: 'only a smaller request is exempt from the limit of unpaid reservations',
    file: `${queue}/state/entry-sql.ts`,
    find: 'quantity >= item.quantity',
    replace: 'quantity > 0',
    test: { path: extras, name: 'can drop that product before paying' },
  },
  {
    name: 'verifier-accepts-extras-alone',
    guard: 'the verifier reports a rank that was spent on extras alone',
    file: 'tools/verify.mjs',
    find: 'if (!mainItemsOf(entry).some((item) => fits([item], free))) return [];',
    replace: '',
    test: { path: proof, name: 'it won nothing but extras' },
  },
];
