import type { CodePoolView } from '@floodgate/contracts';
import type { Call, Command, Parameter, Result } from '../command/command.js';
import { saleId } from '../command/options.js';
import { salePath, segment } from '../gateway/gateway.client.js';
import { pairs } from '../output/table.js';
import { importCodes } from './import-codes.js';

const itemId: Parameter = { name: 'item-id', about: 'a voucher of the sale' };
const refundPolicies = ['burn', 'return'];

export const codeCommands: readonly Command[] = [
  {
    name: 'codes import',
    about: 'add the codes of a CSV or NDJSON file to an item; exit 1 if a line is invalid',
    role: 'merchant',
    parameters: [saleId, itemId, { name: 'file', about: 'a table with the column code, or one JSON object per line' }],
    options: [
      { flags: '--column <name>', about: 'the column with the codes, if it has another name' },
      { flags: '--pin <name>', about: 'a column with PINs; buyers see each PIN behind its code' },
      { flags: '--charset <name>', about: 'of a file that is not in UTF-8 or UTF-16, such as windows-1252' },
    ],
    run: importCodes,
  },
  {
    name: 'codes status',
    about: 'how many codes an item has, by state',
    role: 'merchant',
    parameters: [saleId, itemId],
    run: async ({ gateway, args }) => shown(await gateway.get<CodePoolView>(poolPath(args))),
  },
  {
    name: 'codes on-refund',
    about: 'whether a refund burns the codes that the buyer has seen, or returns them to be sold again',
    role: 'merchant',
    parameters: [saleId, itemId, { name: 'policy', about: refundPolicies.join(' or '), choices: refundPolicies }],
    run: setPolicy,
  },
];

async function setPolicy({ gateway, args }: Call): Promise<Result> {
  return shown(await gateway.put<CodePoolView>(poolPath(args), { onRefund: args[2] }));
}

const poolPath = ([sale = '', item = '']: readonly string[]): string =>
  `${salePath(sale)}/items/${segment(item)}/code-pool`;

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
