import { saleOfReservation, type Schema } from '@floodgate/contracts';
import { command, type Command } from '../command/command.js';
import { auditReason, limitOption } from '../command/options.js';
import { reachOptions } from '../exclusions/exclusion-commands.js';
import { pagedTable } from '../output/list.js';
import { counted } from '../output/plain-text.js';

export const reviewCommands: readonly Command[] = [
  command({
    name: 'orders reviews',
    about: 'list groups of orders that are on hold because they share a home or phone number',
    details: ["To see a group's orders, use `orders list --review ID`."],
    operation: 'listHouseholdReviews',
    options: [{ flags: '--sale <sale-id>', about: 'filter by sale' }, limitOption],
    run: (call) =>
      pagedTable(call, 'listHouseholdReviews', { query: { saleId: call.options.sale } }, [
        { head: 'review', cell: ({ id }) => id },
        { head: 'version', cell: ({ version }) => version },
        { head: 'orders', cell: ({ orders }) => orders.length },
        { head: 'held', cell: ({ orders }) => orders.filter(({ status }) => status === 'held').length },
        { head: 'edited on hold', cell: ({ orders }) => orders.filter(({ editedOnHold }) => editedOnHold).length },
      ]),
  }),
  command({
    name: 'orders release',
    about: "confirm that a group's buyers are different people, so their orders can ship",
    operation: 'releaseHouseholdReview',
    parameters: [
      { name: 'review-id', about: 'the review ID from `orders reviews`' },
      { name: 'version', about: "its version, so that you don't release an order you haven't seen" },
    ],
    async run({ gateway, args: [id, version] }) {
      const value = await gateway.call('releaseHouseholdReview', { path: { id }, body: { version } });
      return { value, lines: value.orders.map((order) => `${order.id} is ${order.status}`) };
    },
  }),
  command({
    name: 'orders keep',
    about: 'settle a household review: keep one order, refund the other held ones and exclude their buyers',
    operation: 'settleHouseholdReview',
    parameters: [
      { name: 'review-id', about: 'the review ID from `orders reviews`' },
      { name: 'version', about: "its version, so that you don't refund an order you haven't seen" },
      { name: 'order-id', about: 'the order to keep' },
    ],
    options: [
      auditReason,
      { flags: '--domain <domain>', about: "exclude the buyers' whole email domain" },
      ...reachOptions,
      { flags: '--dry-run', about: 'only show what would happen, and whether waiting buyers would get the units' },
    ],
    confirm: ([, , kept]) =>
      `Refund every held order in this group except ${kept}? Use --dry-run to see who would get the units.`,
    async run({
      args: [id, version, keepOrderId],
      options: { reason, domain, dryRun, cancelUnpaid, laterSessions },
      ...call
    }) {
      const gateway = await call.gateway.asMerchantOf(saleOfReservation(id) ?? id);
      if (dryRun) {
        const value = await gateway.call('previewHouseholdSettlement', {
          path: { id },
          query: { keepOrderId, domain },
        });
        return { value, lines: previewLines(value) };
      }
      const value = await gateway.call('settleHouseholdReview', {
        path: { id },
        body: { version, keepOrderId, domain, reason, cancelUnpaid, laterSessions },
      });
      const when = value.state === 'pending' ? `once exclusion ${value.id} is approved` : 'now';
      return { value, lines: [`keeping ${keepOrderId}, and refunding ${counted(value.refunds, 'order')} ${when}`] };
    },
  }),
];

function previewLines(preview: Schema<'HouseholdSettlementPreview'>): string[] {
  const { refunds, needsApproval, entries, sharedDomain, units, unitsWanted, reallocatesUntil } = preview;
  return [
    `would refund ${counted(refunds, 'order')}${needsApproval ? ' after approval' : ''}`,
    `waiting entries excluded: ${entries}`,
    ...(preview.unpaidOrders ? [`unpaid orders that --cancel-unpaid would cancel: ${preview.unpaidOrders}`] : []),
    ...(sharedDomain ? [`all of the refunded buyers use ${sharedDomain}`] : []),
    reallocatesUntil
      ? `other buyers are waiting for ${unitsWanted} of ${counted(units, 'unit')}, and can get them until ${reallocatesUntil}`
      : 'the sale and its waitlist have ended, so no waiting buyer would get the units',
  ];
}
