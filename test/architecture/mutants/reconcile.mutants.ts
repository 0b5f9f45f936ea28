import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const reconcileTest = 'test/integration/reconcile/reconcile.int-spec.ts';
const repaired = 'is listed, repaired by new messages or as advised, and then gone';

/** Mutants of the repair of differences between Redis and Postgres. */
export const reconcileMutants: readonly Mutant[] = [
  {
    name: 'mending-writes-a-counter',
    guard: 'a repair sends messages again, and never writes a counter',
    file: 'apps/order/src/records/reconcile/difference.mender.ts',
    find: '      await this.resend(tx, saleId, resend);',
    replace:
      "      for (const { subject } of found.filter(({ mend }) => mend === 'recount')) await tx.query('UPDATE lane_item SET allotment = allotment + 2 WHERE sale_id = $1 AND item_id = $2', [saleId, subject]);\n      await this.resend(tx, saleId, resend);",
    test: { path: reconcileTest, name: repaired },
  },
  {
    name: 'mending-takes-the-young',
    guard: 'a repair ignores reservations whose message may still arrive',
    file: 'apps/order/src/records/reconcile/plan-mends.ts',
    find: "row.overdue ? 'republish' : 'wait'",
    replace: "'republish'",
    test: { path: reconcileTest, name: repaired },
  },
  {
    name: 'republishes-the-young',
    guard: 'seckill publishes again only what is overdue by Redis’s clock',
    file: 'apps/seckill/src/records/recall.controller.ts',
    find: '.filter((row) => isOverdue(row, nowMs)).map(',
    replace: '.filter((row) => row.version >= 0 && nowMs > 0).map(',
    test: { path: reconcileTest, name: 'seckill publishes only overdue reservations again' },
  },
  {
    name: 'resend-outranks',
    guard: 'a repair sends the current version of a row, not a higher one',
    file: 'apps/order/src/records/reconcile/difference.mender.ts',
    find: 'map(({ lane: _lane, ...row }) => row)',
    replace: 'map(({ lane: _lane, ...row }) => ({ ...row, version: row.version + 1_000 }))',
    test: { path: reconcileTest, name: 'later changes in Postgres still reach Redis after a repair' },
  },
  {
    name: 'one-reading-is-enough',
    guard: 'a difference must be present in two readings',
    file: 'apps/order/src/records/reconcile/reconcile-sale.ts',
    find: 'filter(({ text }) => before.has(text))',
    replace: 'filter(({ text }) => before.size >= 0 && text)',
    test: {
      path: 'apps/order/src/records/reconcile/reconcile-sale.spec.ts',
      name: 'ignores differences that only one of two readings shows',
    },
  },
  {
    name: 'mending-unrecorded',
    guard: 'the audit log records each repair',
    file: 'apps/order/src/records/reconcile/difference.mender.ts',
    find: 'await this.acts.note(tx, {',
    replace: 'Object.freeze({',
    test: {
      path: reconcileTest,
      name: 'the audit log records each repair with its account, reason, differences and messages',
    },
  },
];
