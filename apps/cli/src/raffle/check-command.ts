import { X509Certificate } from 'node:crypto';
import { checkRaffleDraw, type BeaconChain } from '@floodgate/client';
import { z } from 'zod';
import { command } from '../command/command.js';
import { saleId } from '../command/options.js';
import { readFile } from '../command/read-file.js';
import { usageFailure } from '../failure.js';
import { checkedId } from '../gateway/checked-input.js';
import { clientOf, failureOf } from '../gateway/public-client.js';
import { verdictLines } from './verdict-text.js';

export const raffleCheckCommand = command({
  name: 'raffle check',
  about: 'repeat the draw of a raffle from its public values, and say whether it is proven',
  details: [
    'It loads the whole list, and trusts only the beacon and the authorities that this program brings, or that you name. The last line says `proven`, `consistent, but not proven` with what is missing, or `wrong`. The exit code is 1 for `wrong`. See docs/build/raffle.md.',
  ],
  withoutToken: true,
  parameters: [saleId],
  options: [
    { flags: '--require-proof', about: 'end with exit code 1 unless the raffle is proven' },
    {
      flags: '--roots <file>',
      about: 'root certificates of time-stamping authorities in PEM, instead of the public ones',
      parse: readRoots,
    },
    { flags: '--chain <file>', about: "another beacon to trust: the JSON of its chain's `/info`", parse: readChain },
  ],
  async run({ args: [id], options: { requireProof, roots, chain }, session, stop }) {
    const options = { ...(await import('./cryptography.js')), roots, chains: chain && [chain], signal: stop };
    const response = await checkRaffleDraw(clientOf(session, stop), checkedId(id), options);
    if (!response.ok) throw failureOf(response);
    const { verdict } = response.value;
    const hasPassed = verdict === 'proven' || (verdict === 'consistent' && !requireProof);
    return { value: response.value, lines: verdictLines(response.value), ending: hasPassed ? 'done' : 'refused' };
  },
});

function readRoots(file: string): string[] {
  const blocks = readFile(file).match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g);
  try {
    return (blocks ?? ['']).map((block) => new X509Certificate(block).toString());
  } catch {
    throw usageFailure(`${file} must contain certificates in PEM`);
  }
}

const chainSchema = z.object({
  hash: z.hex().length(64),
  public_key: z.hex().length(192),
  genesis_time: z.int().positive(),
  period: z.int().positive(),
});

function readChain(file: string): BeaconChain {
  const text = readFile(file);
  try {
    return chainSchema.parse(JSON.parse(text));
  } catch {
    throw usageFailure(
      `${file} must be the JSON of a chain like quicknet, with hash, public_key, genesis_time and period`,
    );
  }
}
