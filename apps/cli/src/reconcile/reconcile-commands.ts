import type { DifferenceView, ReconciliationView } from '@floodgate/contracts';
import { command, type Command } from '../command/command.js';
import { saleId } from '../command/options.js';
import { rolesOf } from '../command/roles.js';
import { usageFailure } from '../failure.js';
import { table } from '../output/table.js';

export const reconcileCommands: readonly Command[] = [
  command({
    name: 'reconcile',
    about: 'list or fix differences between Redis and Postgres; exit 0 only if none remain',
    operation: 'getReconciliation',
    roleNote: `With --fix: ${rolesOf('reconcileSale')}.`,
    parameters: [saleId],
    options: [
      { flags: '--fix', about: 'resend overdue reservations and the Postgres state; never writes counters directly' },
      { flags: '--reason <text>', about: 'the reason for --fix, for the audit log' },
    ],
    async run({ gateway, args: [id], options: { fix, reason } }) {
      if (reason !== undefined && fix !== true) throw usageFailure('--reason needs --fix');
      const found = fix
        ? await gateway.call('reconcileSale', { path: { id }, body: { reason: reason ?? 'floodgate reconcile --fix' } })
        : await gateway.call('getReconciliation', { path: { id } });
      return {
        value: found,
        lines: reconciliationLines(found),
        ending: found.differences.length + found.more === 0 ? 'done' : 'refused',
      };
    },
  }),
];

/** The printed lines of a reconciliation: repairs, differences, and what each repair does. The total comes last. */
function reconciliationLines({ asOf, settling, mended, differences, more }: ReconciliationView): string[] {
  const listed = (rows: readonly DifferenceView[]): string[] =>
    rows.length === 0
      ? []
      : table(
          [
            { head: 'kind', cell: (one) => one.kind },
            { head: 'lane', cell: (one) => one.lane },
            { head: 'subject', cell: (one) => one.subject, widthMax: 70 },
            { head: 'redis', cell: (one) => one.redis, widthMax: 200 },
            { head: 'postgres', cell: (one) => one.postgres, widthMax: 200 },
            { head: 'mend', cell: (one) => one.mend },
          ],
          rows,
        );
  const advice = new Map(differences.map((one) => [one.mend, one.advice]));
  return [
    ...(mended.length > 0 ? [`mended: ${mended.length}`, ...listed(mended), ''] : []),
    ...listed(differences),
    ...[...advice].map(([repair, text]) => `${repair}: ${text}`),
    ...(settling > 0
      ? [`${settling} messages or operations are still in progress, so differences may resolve on their own`]
      : []),
    differences.length + more === 0
      ? `nothing differs as of ${asOf}`
      : `${differences.length + more} differences as of ${asOf}${more > 0 ? `, ${more} of them not shown` : ''}`,
  ];
}
