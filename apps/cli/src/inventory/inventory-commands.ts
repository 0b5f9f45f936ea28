import type { InventoryView } from '@floodgate/contracts';
import { command, type Command, type Parameter, type Result } from '../command/command.js';
import { integer, merchantQuery } from '../command/options.js';
import { pairs } from '../output/table.js';

const sku: Parameter = { name: 'sku', about: "the product's SKU; quote it if it contains spaces" };
const merchantOption = {
  flags: '--merchant <id>',
  about: "the product's merchant, if several use this SKU",
} as const;

export const inventoryCommands: readonly Command[] = [
  command({
    name: 'inventory show',
    about: "show a product's physical stock: on the shelf, set aside for sales, and free",
    operation: 'getInventory',
    parameters: [sku],
    options: [merchantOption],
    run: async ({ gateway, args: [skuId], options }) =>
      shown(await gateway.call('getInventory', { path: { skuId }, query: merchantQuery(options) })),
  }),
  command({
    name: 'inventory set',
    about: 'set the number of units currently on the shelf',
    operation: 'setInventory',
    parameters: [sku, { name: 'units', about: 'a whole number' }],
    options: [merchantOption],
    async run({ gateway, args: [skuId, units], options }) {
      const body = { units: integer('the number of units', 0, 999_999_999)(units) };
      return shown(await gateway.call('setInventory', { path: { skuId }, query: merchantQuery(options), body }));
    },
  }),
];

const shown = (stock: InventoryView): Result => ({
  value: stock,
  lines: pairs([
    ['sku', stock.skuId],
    ['merchant', stock.merchantId],
    ['on the shelf', stock.onShelf],
    ['set aside', stock.setAside],
    ['free', stock.free],
    ['missing', stock.short],
  ]),
});
