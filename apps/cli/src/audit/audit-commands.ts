import type { AuditView } from '@floodgate/contracts';
import { command, type Command } from '../command/command.js';
import { saleId } from '../command/options.js';
import type { Ending } from '../exit-codes.js';
import { pairs, table } from '../output/table.js';
import { exclusionRows } from './exclusion-rows.js';
import { refundsText } from './refunds-text.js';

export const auditCommands: readonly Command[] = [
  command({
    name: 'audit',
    about: 'check that every unit in a sale is accounted for; exit 0 only if the audit is clean',
    details: ['Exit code 0: `clean`, 1: `broken`, 3: `unknown`.'],
    operation: 'auditSale',
    parameters: [saleId],
    async run({ gateway, args: [id] }) {
      const found = await gateway.call('auditSale', { path: { id } });
      return { value: found, lines: auditLines(found), ending: verdictEnding(found.verdict) };
    },
  }),
];

/** The exit code of each verdict. `unknown` is never a success. */
export const verdictEnding = (verdict: string): Ending =>
  verdict === 'clean' ? 'done' : verdict === 'broken' ? 'refused' : 'unknown';

/** The printed lines of an audit: all items, then totals and findings, and the verdict last. */
function auditLines(found: AuditView): string[] {
  return [
    ...table(
      [
        { head: 'item', cell: (item) => item.itemId },
        { head: 'quota', cell: (item) => item.quota },
        { head: 'available', cell: (item) => item.available },
        { head: 'held', cell: (item) => item.held },
        { head: 'sold', cell: (item) => item.sold },
        { head: 'burned', cell: (item) => item.burned },
        { head: 'in redis', cell: (item) => (item.pulled ? 'pulled' : item.redisAvailable) },
      ],
      found.items,
    ),
    '',
    ...pairs([
      ['as of', found.asOf],
      ['oversold', found.oversold],
      ['lost', found.lost],
      ['duplicated', found.duplicated],
      ['unexplained', found.unexplained],
      ['still settling', found.settling],
      ['Redis equals Postgres', found.redisEqualsPostgres],
      ['payments captured', found.payments.captured],
      ['payments refunded', refundsText(found)],
      ...exclusionRows(found.exclusions),
      ...(found.findings ?? []).map((finding) => ['finding', finding] as const),
      ['verdict', found.verdict],
    ]),
  ];
}
