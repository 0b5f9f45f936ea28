import { spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { command, type Command } from '../command/command.js';
import { saleId } from '../command/options.js';
import type { Ending } from '../exit-codes.js';
import { usageFailure } from '../failure.js';
import { checkedId } from '../gateway/checked-input.js';
import { counted } from '../output/plain-text.js';
import { exportSale, prepareFolder } from './export-sale.js';

export const exportCommands: readonly Command[] = [
  command({
    name: 'sale export',
    about: "write a sale's ledger, orders and payments with a certificate, without personal data",
    operation: 'exportSale',
    parameters: [saleId],
    options: [{ flags: '--out <dir>', about: 'an empty or new folder; default: audit-SALE' }],
    async run({ gateway, args: [id], options }) {
      const dir = path.resolve(options.out ?? `audit-${id}`);
      const input = { path: { id: checkedId(id) } };
      try {
        prepareFolder(dir);
      } catch (error) {
        throw usageFailure((error as Error).message);
      }
      const certificate = await exportSale(
        (cursor) => gateway.call('exportSale', { ...input, query: { cursor: cursor ?? undefined } }),
        dir,
      );
      const files = Object.entries(certificate.files).map(([name, { lines }]) => `${name}: ${counted(lines, 'line')}`);
      return {
        value: certificate,
        lines: [
          `${files.join(', ')}, and certificate.json in ${dir}`,
          `verify it anywhere: node verify.mjs ${dir} (the program is tools/verify.mjs)`,
        ],
      };
    },
  }),
  command({
    name: 'sale verify',
    about: 'verify such an export; exit 0 only if it is valid',
    parameters: [{ name: 'dir', about: 'the folder of the export' }],
    options: [
      { flags: '--earlier <file>', about: 'the certificate of an earlier export of the sale' },
      { flags: '--roots <file>', about: 'root certificates (PEM) of time-stamping authorities that you trust' },
      { flags: '--chain <file>', about: 'the JSON of a chain of the beacon that you trust, besides quicknet' },
      { flags: '--require-proof', about: 'exit 0 only if the sale is a raffle that is proven' },
    ],
    offline: true,
    // Runs the same program that auditors run, without access to any setting.
    async run({ args: [dir], options: { earlier, roots, chain, requireProof } }) {
      // Relative to the built command.
      const program = fileURLToPath(new URL('../../tools/verify.mjs', import.meta.url));
      const files = Object.entries({ earlier, roots, chain });
      const more = files.flatMap(([name, file]) => (file === undefined ? [] : [`--${name}`, path.resolve(file)]));
      if (requireProof) more.push('--require-proof');
      const child = spawn(process.execPath, [program, path.resolve(dir), ...more], { stdio: 'inherit', env: {} });
      const [code] = (await once(child, 'exit')) as [number | null];
      const endings: readonly Ending[] = ['done', 'refused'];
      return { value: undefined, lines: [], ending: endings[code ?? 2] ?? 'unknown' };
    },
  }),
];
