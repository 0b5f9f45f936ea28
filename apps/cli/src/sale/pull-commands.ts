import type { SaleView, Schema } from '@floodgate/contracts';
import { command, type Command, type Parameter } from '../command/command.js';
import { saleId } from '../command/options.js';
import { usageFailure } from '../failure.js';
import { plainText } from '../output/plain-text.js';

const product: Parameter = { name: 'product', about: 'an SKU, or the name of a product for all of its variants' };
const reason = { flags: '--reason <text>', about: 'the reason, for the audit log', required: true } as const;

/** Takes one product off sale, and puts it back. */
export const pullCommands: readonly Command[] = [
  command({
    name: 'sale pull',
    about: 'take a product off sale, as in a recall, and cancel its unpaid orders',
    details: [
      'Paid orders are not changed. Waiting buyers keep their position. Other sales with the same SKU are listed, but not changed.',
    ],
    operation: 'pullProducts',
    parameters: [saleId, product],
    options: [reason, { flags: '--dry-run', about: 'count the affected orders and entries without pulling' }],
    confirm: ([id, name]) =>
      `Take ${name} off sale in ${id} and cancel its unpaid orders? Paid orders stay, and waiting buyers keep their position. Other sales go on selling it (--dry-run lists them).`,
    async run({ gateway, args: [id, name], options }) {
      const path = { id };
      const body = { itemIds: itemIdsOf(await gateway.call('getAdminSale', { path }), name), reason: options.reason };
      const dryRun = Boolean(options.dryRun);
      const value = await gateway.call('pullProducts', { path, query: { dryRun }, body });
      const lines = [
        `${name} ${dryRun ? 'would be' : 'is'} off sale`,
        `unpaid orders ${dryRun ? 'to cancel' : 'cancelled'}: ${value.unpaidOrders}`,
        `entries that keep waiting: ${value.waitingEntries}`,
        `units in paid orders, which are not refunded: ${value.soldUnits}`,
        ...otherSaleLines(value),
      ];
      return { value, lines };
    },
  }),
  command({
    name: 'sale restore',
    about: 'put a pulled product back on sale',
    operation: 'restoreProducts',
    roleNote: 'A merchant cannot restore what an operator has pulled.',
    parameters: [saleId, product],
    options: [reason],
    async run({ gateway, args: [id, name], options }) {
      const path = { id };
      const body = { itemIds: itemIdsOf(await gateway.call('getAdminSale', { path }), name), reason: options.reason };
      const value = await gateway.call('restoreProducts', { path, body });
      return { value, lines: [`${name} ${value.restoredItemIds.length > 0 ? 'is restored' : 'was not pulled'}`] };
    },
  }),
];

function otherSaleLines({ otherSales }: Schema<'PullImpact'>): string[] {
  if (!otherSales) return ['could not check whether other sales offer it: try again with --dry-run'];
  return otherSales.map(
    ({ id, title, opensAt, isArmed }) =>
      `still offered in ${id} (${plainText(title)}, opens ${opensAt}): ${isArmed ? 'pull' : 'drop'} it there too`,
  );
}

function itemIdsOf({ items }: Pick<SaleView, 'items'>, name: string): string[] {
  const bySku = items.filter(({ skuId }) => skuId === name);
  const named = bySku.length > 0 ? bySku : items.filter((item) => item.product === name);
  if (named.length === 0) throw usageFailure(`the sale has no SKU or product named ${name}`);
  return named.map(({ id }) => id);
}
