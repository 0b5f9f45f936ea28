import type { CodePoolView } from '@floodgate/contracts';
import { generatedCodesMax } from '@floodgate/contracts/random-code';
import { command, type Command, type Parameter, type Result } from '../command/command.js';
import { integer, saleId } from '../command/options.js';
import { forGatewayToCheck } from '../gateway/checked-input.js';
import { pairs } from '../output/table.js';
import { generateCodes } from './generate-codes.js';
import { importCodes } from './import-codes.js';

const item: Parameter = { name: 'item-id', about: 'a voucher of the sale' };
const refundPolicies = ['burn', 'return'];

export const codeCommands: readonly Command[] = [
  command({
    name: 'codes import',
    about: 'add the codes of a CSV or NDJSON file to an item; exit 1 if a line is invalid',
    operation: 'importCodes',
    asMerchantOfSale: true,
    parameters: [saleId, item, { name: 'file', about: 'a table with the column code, or one JSON object per line' }],
    options: [
      { flags: '--column <name>', about: 'the column with the codes, if it has another name' },
      { flags: '--pin <name>', about: 'a column with PINs; buyers see each PIN behind its code' },
      { flags: '--charset <name>', about: 'of a file that is not in UTF-8 or UTF-16, such as windows-1252' },
    ],
    run: importCodes,
  }),
  command({
    name: 'codes generate',
    about: 'add random codes to an item, and write them into a file for your till',
    operation: 'importCodes',
    asMerchantOfSale: true,
    parameters: [saleId, item, { name: 'file', about: 'a new CSV file; the platform never shows the codes again' }],
    options: [
      {
        flags: '--count <n>',
        about: 'how many codes; without it, as many as are missing',
        parse: integer('--count', 1, generatedCodesMax),
      },
    ],
    run: generateCodes,
  }),
  command({
    name: 'codes status',
    about: 'how many codes an item has, by state',
    operation: 'getCodePool',
    asMerchantOfSale: true,
    parameters: [saleId, item],
    run: async ({ gateway, args: [id, itemId] }) => shown(await gateway.call('getCodePool', { path: { id, itemId } })),
  }),
  command({
    name: 'codes on-refund',
    about: 'whether a refund burns the codes that the buyer has seen, or returns them to be sold again',
    operation: 'setCodePolicy',
    asMerchantOfSale: true,
    parameters: [saleId, item, { name: 'policy', about: refundPolicies.join(' or '), choices: refundPolicies }],
    run: async ({ gateway, args: [id, itemId, onRefund] }) =>
      shown(await gateway.call('setCodePolicy', { path: { id, itemId }, body: forGatewayToCheck({ onRefund }) })),
  }),
];

const shown = (pool: CodePoolView): Result => ({
  value: pool,
  lines: pairs([
    ['codes', pool.total],
    ['free', pool.free],
    ['issued', pool.issued],
    ['redeemed', pool.redeemed],
    ['burned', pool.burned],
    ['on a refund', pool.onRefund],
  ]),
});
