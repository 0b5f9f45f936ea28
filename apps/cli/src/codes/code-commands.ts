import type { CodePoolView } from '@floodgate/contracts';
import { generatedCodesMax } from '@floodgate/contracts/random-code';
import { command, type Command, type Parameter, type Result } from '../command/command.js';
import { integer, saleId } from '../command/options.js';
import { forGatewayToCheck } from '../gateway/checked-input.js';
import { pairs } from '../output/table.js';
import { generateCodes } from './generate-codes.js';
import { importCodes } from './import-codes.js';

const item: Parameter = { name: 'item-id', about: 'a voucher item in the sale' };
const refundPolicies = ['burn', 'return'];

export const codeCommands: readonly Command[] = [
  command({
    name: 'codes import',
    about: "import an item's codes from a CSV or NDJSON file; exit 1 if any line is invalid",
    operation: 'importCodes',
    asMerchantOfSale: true,
    parameters: [saleId, item, { name: 'file', about: 'a CSV file with a "code" column, or one JSON object per line' }],
    options: [
      { flags: '--column <name>', about: 'the name of the code column, if different' },
      { flags: '--pin <name>', about: 'the name of the PIN column, if different; buyers see the PIN after their code' },
      { flags: '--charset <name>', about: "the file's encoding, such as big5 (default: detected)" },
    ],
    run: importCodes,
  }),
  command({
    name: 'codes generate',
    about: 'generate random codes for an item and save them to a file for your till',
    operation: 'importCodes',
    asMerchantOfSale: true,
    parameters: [
      saleId,
      item,
      { name: 'file', about: 'the CSV file to create; you cannot view the codes again later' },
    ],
    options: [
      {
        flags: '--count <n>',
        about: 'number of codes (default: as many as are missing)',
        parse: integer('--count', 1, generatedCodesMax),
      },
    ],
    run: generateCodes,
  }),
  command({
    name: 'codes status',
    about: "count an item's codes by state",
    operation: 'getCodePool',
    asMerchantOfSale: true,
    parameters: [saleId, item],
    run: async ({ gateway, args: [id, itemId] }) => shown(await gateway.call('getCodePool', { path: { id, itemId } })),
  }),
  command({
    name: 'codes on-refund',
    about: 'choose whether a refund voids (burns) codes the buyer has seen or returns them for resale',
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
