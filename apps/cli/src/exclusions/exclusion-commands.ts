import type { Schema } from '@floodgate/contracts';
import { command, type Command, type Result } from '../command/command.js';
import { auditReason, limitOption, saleId } from '../command/options.js';
import { pause } from '../command/pause.js';
import { usageFailure } from '../failure.js';
import { checkedAccounts } from '../gateway/checked-input.js';
import { pagedTable } from '../output/list.js';
import { counted } from '../output/plain-text.js';
import { explainEntrant } from '../persons/explain-person.js';
import { table } from '../output/table.js';

type Exclusion = Schema<'Exclusion'>;

const exclusionParameter = { name: 'exclusion-id', about: 'the ID from `exclusions list`' } as const;

/** How far an exclusion reaches beyond one sale's entries. */
export const reachOptions = [
  { flags: '--cancel-unpaid', about: "also cancel the excluded buyers' unpaid orders" },
  { flags: '--later-sessions', about: "also exclude them from the activity's later sessions" },
] as const;

const decision = (verb: 'approve' | 'reject'): Command =>
  command({
    name: `exclusions ${verb}`,
    about: `${verb} a pending exclusion, including any refunds and cancellations that come with it`,
    operation: `${verb}Exclusion`,
    parameters: [saleId, exclusionParameter],
    options: [{ flags: '--undo', about: `${verb} the request to undo it instead` }],
    run: async ({ gateway, args: [id, exclusionId], options }) =>
      resultOf(
        await gateway.call(`${verb}Exclusion`, {
          path: { id, exclusionId },
          body: { change: options.undo ? 'undo' : 'exclude' },
        }),
      ),
  });

export const exclusionCommands: readonly Command[] = [
  command({
    name: 'sale groups',
    about: 'find entrants who share an email domain or a network',
    operation: 'listEntrantGroups',
    asMerchantOfSale: true,
    parameters: [
      saleId,
      { name: 'group', about: "list up to 1,000 of this group's accounts instead (merchants only)", optional: true },
    ],
    async run({ gateway, args: [id, name], stop }) {
      if (name !== undefined) {
        const value = await gateway.call('getEntrantGroup', { path: { id }, query: { name } });
        return { value, lines: value.accountIds };
      }
      // The list would silently leave out a mistyped sale.
      await gateway.call('getAdminSale', { path: { id } });
      for (;;) {
        const value = await gateway.call('listEntrantGroups', { query: { saleIds: [id] } });
        if (!value.items[0]?.isCounting) return { value, lines: groupLines(value.items[0]) };
        await pause(1_000, stop);
      }
    },
  }),
  command({
    name: 'sale entrant',
    about: 'explain what happened to a person in your sale, including why they won or lost',
    operation: 'lookUpEntrant',
    asMerchantOfSale: true,
    parameters: [saleId, { name: 'account', about: "the person's email address or account ID" }],
    run: ({ gateway, args: [id, accountId] }) => explainEntrant(gateway, id, accountId),
  }),
  command({
    name: 'exclusions add',
    about: 'exclude an email domain or accounts from one sale',
    operation: 'createExclusion',
    asMerchantOfSale: true,
    parameters: [saleId],
    options: [
      { flags: '--domain <domain>', about: 'an email domain, including its subdomains' },
      {
        flags: '--accounts <accounts>',
        about: 'up to 1,000 accounts, separated by commas or whitespace, or pasted from an email',
      },
      { flags: '--reason <text>', about: 'the reason, for the audit log (required without --dry-run)' },
      ...reachOptions,
      { flags: '--dry-run', about: 'only count the matching entries and orders' },
    ],
    async run({ gateway, args: [id], options: { domain, accounts, reason, dryRun, cancelUnpaid, laterSessions } }) {
      if ((domain === undefined) === (accounts === undefined)) throw usageFailure('pass either --domain or --accounts');
      const target = domain === undefined ? { accountIds: checkedAccounts(accounts!) } : { domain };
      if (dryRun) return previewOf(await gateway.call('previewExclusion', { path: { id }, body: target }));
      if (!reason) throw usageFailure('pass --reason, or --dry-run for a preview');
      const body = { ...target, reason, cancelUnpaid, laterSessions };
      return resultOf(await gateway.call('createExclusion', { path: { id }, body }));
    },
  }),
  command({
    name: 'exclusions copy',
    about: "add another sale's exclusions to this one, before its draw",
    operation: 'copyExclusions',
    asMerchantOfSale: true,
    parameters: [saleId, { name: 'from', about: 'the ID of the sale that has them' }],
    async run({ gateway, args: [id, fromSaleId] }) {
      const value = await gateway.call('copyExclusions', { path: { id }, body: { fromSaleId } });
      return { value, lines: [`copied ${counted(value.copied, 'exclusion')}`] };
    },
  }),
  command({
    name: 'exclusions list',
    about: 'list exclusions, newest first',
    operation: 'listExclusions',
    options: [
      { flags: '--sale <id>', about: 'only this sale' },
      { flags: '--pending', about: 'only those awaiting approval' },
      limitOption,
    ],
    run: (call) =>
      pagedTable(
        call,
        'listExclusions',
        { query: { saleId: call.options.sale, awaitsApproval: call.options.pending } },
        [
          { head: 'sale', cell: (row) => row.saleId },
          { head: 'id', cell: (row) => row.id },
          { head: 'state', cell: (row) => row.state },
          { head: 'excludes', cell: targetText, widthMax: 60 },
          { head: 'entries', cell: (row) => row.entries },
          { head: 'refunds', cell: (row) => row.refunds },
          { head: 'by', cell: (row) => row.undoBy ?? row.createdBy },
          { head: 'reason', cell: (row) => row.undoReason ?? row.reason, widthMax: 60 },
          {
            head: 'cancels',
            cell: ({ state, cancellation }) => cancellation?.[state === 'pending' ? 'expected' : 'cancelled'],
          },
          { head: 'from', cell: (row) => row.copiedFrom },
        ],
      ),
  }),
  command({
    name: 'exclusions undo',
    about: 'let excluded buyers take part again',
    operation: 'undoExclusion',
    asMerchantOfSale: true,
    parameters: [saleId, exclusionParameter],
    options: [auditReason],
    run: async ({ gateway, args: [id, exclusionId], options: { reason } }) =>
      resultOf(await gateway.call('undoExclusion', { path: { id, exclusionId }, body: { reason } })),
  }),
  decision('approve'),
  decision('reject'),
];

function groupLines(sale: Schema<'SaleEntrantGroups'> | undefined): string[] {
  if (!sale?.groups.length) return ['no unusual groups'];
  const rows = table<Schema<'EntrantGroup'>>(
    [
      { head: 'kind', cell: (group) => group.kind },
      { head: 'group', cell: (group) => group.name },
      { head: 'entrants', cell: (group) => group.entrants },
      { head: 'excluded', cell: (group) => group.excluded },
      { head: 'note', cell: (group) => (group.isStriking ? 'unusually large' : '') },
    ],
    sale.groups,
  );
  return [`${sale.entrants} entrants at ${sale.countedAt}`, ...rows];
}

function targetText({ domain, accountIds }: Exclusion): string {
  return domain ?? (accountIds.length === 1 ? accountIds[0]! : `${accountIds.length} accounts`);
}

function previewOf(value: Schema<'ExclusionPreview'>): Result {
  const { entries, totalEntries, orders, unpaidOrders, needsApproval } = value;
  const skips = `would skip ${entries} of ${totalEntries} entries${needsApproval ? ', once approved' : ''}`;
  const unpaid = unpaidOrders ? [`of those, unpaid orders that --cancel-unpaid would cancel: ${unpaidOrders}`] : [];
  return { value, lines: [skips, `existing orders that they would keep: ${orders}`, ...unpaid] };
}

function resultOf(value: Exclusion): Result {
  const { id, state, cancellation, laterSessions = [] } = value;
  const lines = [`the exclusion ${id} of ${targetText(value)} is ${state}`];
  if (cancellation && state === 'pending')
    lines.push(`it will cancel ${counted(cancellation.expected, 'unpaid order')}`);
  if (cancellation && state === 'active')
    lines.push(`it has cancelled ${counted(cancellation.cancelled, 'unpaid order')}`);
  for (const orderId of cancellation?.paidOrderIds ?? [])
    lines.push(`${orderId} was paid before it could be cancelled`);
  if (laterSessions.length > 0) lines.push(`later sessions: ${laterSessions.join(', ')}`);
  if (state === 'pending' || state === 'undo-pending')
    lines.push(
      `an approver must run: floodgate exclusions approve ${value.saleId} ${id}${state === 'pending' ? '' : ' --undo'}`,
    );
  return { value, lines };
}
