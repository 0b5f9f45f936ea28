import { dirname, resolve } from 'node:path';
import type { SaleView } from '@floodgate/contracts';
import { command, type Command, type Parameter, type Result } from '../command/command.js';
import { repeatedLines, saleId } from '../command/options.js';
import { usageFailure } from '../failure.js';
import { forGatewayToCheck } from '../gateway/checked-input.js';
import { withUploadedPictures } from '../pictures/local-pictures.js';
import { readDocument } from './read-document.js';

const reason = { flags: '--reason <text>', about: 'the reason', required: true } as const;
const units: Parameter = { name: 'units', about: 'units to add (20), or unsold units to remove (-20)' };

/** From the draft of a sale to its withdrawal. */
export const steerCommands: readonly Command[] = [
  command({
    name: 'sale create',
    about: 'create a draft from a JSON file containing a createSale request body',
    details: [
      'Rerunning with the same file does not create a duplicate. See docs/build/sales.md#create-a-sale.',
      "Images with a relative path, such as ./shoe.jpg, are uploaded first. Paths are resolved from the JSON file's folder.",
    ],
    operation: 'createSale',
    parameters: [{ name: 'file', about: 'a JSON file, a .yaml or .yml file, or - for JSON on stdin' }],
    async run({ gateway, args: [file] }) {
      const content = await readDocument(file);
      // The same file again makes no second draft.
      const merchant = (content as { merchantId?: unknown } | null)?.merchantId;
      const own = typeof merchant === 'string' ? gateway.asAccount(merchant) : gateway;
      const uploaded = await withUploadedPictures(own, content, resolve(dirname(file)));
      const { value: sale } = await own.callOnce('createSale', { body: forGatewayToCheck(uploaded.sale) });
      return changed(sale, uploaded.lines);
    },
  }),
  command({
    name: 'sale submit',
    about: 'submit a draft for approval',
    operation: 'submitSale',
    asMerchantOfSale: true,
    parameters: [saleId],
    run: async ({ gateway, args: [id] }) => changed(await gateway.call('submitSale', { path: { id } })),
  }),
  command({
    name: 'sale publish',
    about: 'publish a draft or submitted sale without separate approval',
    details: ['An operator must allow this first, with `floodgate staff allow-publishing`.'],
    operation: 'publishSale',
    roleNote: 'Merchants need self-publishing permission.',
    asMerchantOfSale: true,
    parameters: [saleId],
    run: async ({ gateway, args: [id] }) => changed(await gateway.call('publishSale', { path: { id } })),
  }),
  command({
    name: 'sale recall',
    about: 'move a submitted sale back to draft',
    operation: 'recallSale',
    asMerchantOfSale: true,
    parameters: [saleId],
    run: async ({ gateway, args: [id] }) => changed(await gateway.call('recallSale', { path: { id } })),
  }),
  command({
    name: 'sale reject',
    about: 'send a submitted sale back to its merchant with a reason',
    operation: 'rejectSale',
    parameters: [saleId],
    options: [reason],
    run: async ({ gateway, args: [id], options }) =>
      changed(await gateway.call('rejectSale', { path: { id }, body: { reason: options.reason } })),
  }),
  command({
    name: 'sale withdraw',
    about: 'cancel a sale, close unpaid orders and refund anything buyers have not received; rerun to see progress',
    operation: 'withdrawSale',
    roleNote: 'Merchants need self-publishing permission.',
    parameters: [saleId],
    confirm: ([id]) => `Cancel sale ${id} and refund everything buyers have not received?`,
    // Shows the progress of a sale that is withdrawn already.
    async run({ gateway, args: [id] }) {
      const path = { id };
      const before = await gateway.call('getAdminSale', { path });
      const sale = before.state === 'WITHDRAWN' ? before : await gateway.call('withdrawSale', { path });
      const progress = await gateway.call('getWithdrawal', { path }).catch(() => null);
      const { open = 0, refunding = 0, closed = 0, fulfilled = 0 } = progress ?? {};
      const orders = `orders: ${open} open, ${refunding} being refunded, ${closed} ended, ${fulfilled} handed over before`;
      return {
        value: { ...sale, withdrawal: progress },
        lines: [`${sale.id} is ${sale.state}`, ...(progress ? [orders] : [])],
      };
    },
  }),
  command({
    name: 'sale stock',
    about: 'add stock to a sale, or remove unsold units',
    details: ['Rerunning the same command has no effect. To make the same change twice, use a different reason.'],
    operation: 'changeStock',
    roleNote: 'A merchant can only add units.',
    parameters: [saleId, { name: 'sku', about: 'the item' }, units],
    options: [reason],
    async run({ gateway, args: [id, sku, wanted], options }) {
      if (!/^[+-]?[1-9]\d{0,8}$/.test(wanted))
        throw usageFailure(`${JSON.stringify(wanted)} is not a valid number of units`);
      const { items } = await gateway.call('getAdminSale', { path: { id } });
      const item = items.find(({ skuId }) => skuId === sku);
      if (!item) throw usageFailure(`the sale has no item with the SKU ${sku}`);
      const body = { delta: Number(wanted), reason: options.reason };
      const { value, isRepeated } = await gateway.callOnce('changeStock', { path: { id, itemId: item.id }, body });
      const line = `${value.itemId} has a quota of ${value.quota}, ${value.available} available`;
      const aboutQueue = value.unfillableEntries
        ? [`that is too few for ${value.unfillableEntries} of the buyers in the queue, who will get an email`]
        : [];
      return { value, lines: [line, ...aboutQueue, ...repeatedLines(isRepeated)] };
    },
  }),
];

const changed = (sale: SaleView, notes: readonly string[] = []): Result => ({
  value: sale,
  lines: [`${sale.id} is ${sale.state}`, ...notes, ...(sale.warnings ?? []).map(({ detail }) => detail)],
});
