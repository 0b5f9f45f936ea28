import { spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Call, Command, Result } from '../command/command.js';
import { saleId } from '../command/options.js';
import type { Ending } from '../exit-codes.js';
import { usageFailure } from '../failure.js';
import { salePath } from '../gateway/gateway.client.js';
import { exportSale, prepareFolder } from './export-sale.js';

export const exportCommands: readonly Command[] = [
  {
    name: 'sale export',
    about: "write a sale's ledger, orders and payments with a certificate, without personal data",
    role: 'auditor',
    parameters: [saleId],
    options: [{ flags: '--out <dir>', about: 'an empty or new folder; default: audit-SALE' }],
    run: writeExport,
  },
  {
    name: 'sale verify',
    about: 'verify such an export; exit 0 only if it is valid',
    role: 'none',
    parameters: [{ name: 'dir', about: 'the folder of the export' }],
    options: [{ flags: '--earlier <file>', about: 'the certificate of an earlier export of the sale' }],
    offline: true,
    run: verifyExport,
  },
];

async function writeExport({ gateway, args: [id = ''], options }: Call): Promise<Result> {
  const dir = path.resolve((options['out'] as string | undefined) ?? `audit-${id}`);
  const address = `${salePath(id)}/export`;
  try {
    prepareFolder(dir);
  } catch (error) {
    throw usageFailure((error as Error).message);
  }
  const certificate = await exportSale((cursor) => gateway.get(address, cursor === null ? {} : { cursor }), dir);
  const files = Object.entries(certificate.files).map(([name, { lines }]) => `${name}: ${lines} lines`);
  return {
    value: certificate,
    lines: [
      `${files.join(', ')}, and certificate.json in ${dir}`,
      `verify it anywhere: node verify.mjs ${dir} (the program is tools/verify.mjs)`,
    ],
  };
}

/** Runs the same program that auditors run, without access to any setting. */
async function verifyExport({ args: [dir = ''], options: { earlier } }: Call): Promise<Result> {
  // Relative to the built command.
  const program = fileURLToPath(new URL('../../tools/verify.mjs', import.meta.url));
  const more = earlier === undefined ? [] : ['--earlier', path.resolve(earlier as string)];
  const child = spawn(process.execPath, [program, path.resolve(dir), ...more], { stdio: 'inherit', env: {} });
  const [code] = (await once(child, 'exit')) as [number | null];
  const endings: readonly Ending[] = ['done', 'refused'];
  return { value: undefined, lines: [], ending: endings[code ?? 2] ?? 'unknown' };
}
