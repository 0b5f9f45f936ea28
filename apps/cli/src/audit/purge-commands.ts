import { readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import type { SaleProof } from '@floodgate/contracts';
import { command, type Command } from '../command/command.js';
import { integer, saleId } from '../command/options.js';
import { pause } from '../command/pause.js';
import { usageFailure } from '../failure.js';

const pollMs = 500;

export const purgeCommands: readonly Command[] = [
  command({
    name: 'sale purge',
    about: 'delete all records of a sale that has left Redis; from then on only its export proves it',
    details: ['See docs/operate/audit.md.'],
    operation: 'purgeSale',
    parameters: [saleId],
    options: [
      { flags: '--certificate <file>', about: 'the certificate of an export with all of its records, or its folder' },
      {
        flags: '--wait <seconds>',
        about: 'how long to wait until every row is deleted',
        parse: integer('--wait', 0, 3_600),
        default: 60,
      },
      {
        flags: '--abandon',
        about: 'also if orders still owe goods, or have unused vouchers, which then become invalid',
      },
    ],
    confirm: ([id]) => `Delete all orders, payments and codes of the sale ${id} for good?`,
    async run({ gateway, args: [id], options, stop }) {
      const { certificate: file, wait, abandon } = options;
      const proof = file === undefined ? undefined : readCertificate(path.resolve(file), id);
      const deadline = Date.now() + wait * 1_000;
      const request = () =>
        gateway.call('purgeSale', { path: { id }, query: { unfinished: abandon && 'abandon' }, body: proof });
      let found = await request();
      while (found.state === 'purging' && Date.now() < deadline) {
        await pause(pollMs, stop, `stopped while rows of ${id} were left; the platform goes on deleting them`);
        found = await request();
      }
      return found.state === 'purged'
        ? { value: found, lines: [`every record of ${id} is deleted; keep its export`] }
        : {
            value: found,
            lines: [`the records of ${id} are being deleted: ask again, or give --wait more seconds`],
            ending: 'unknown',
          };
    },
  }),
];

/** The members of the certificate that the platform compares with its records. */
function readCertificate(given: string, id: string): SaleProof {
  let certificate: Partial<SaleProof> & { saleId?: string };
  try {
    const file = statSync(given).isDirectory() ? path.join(given, 'certificate.json') : given;
    certificate = JSON.parse(new TextDecoder().decode(readFileSync(file))) as typeof certificate;
  } catch (error) {
    throw usageFailure(`${given} has no certificate that can be read: ${(error as Error).message}`);
  }
  const { saleId: proven, chain, files } = certificate ?? {};
  if (!chain || !files) throw usageFailure(`${given} is no certificate of an export`);
  if (proven !== id) throw usageFailure(`${given} is the certificate of the sale ${proven}, not of ${id}`);
  return { chain, files };
}
