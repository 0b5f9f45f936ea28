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
  about: 'verify a raffle by recomputing its draw from public data',
  details: [
    'Downloads the full entry list, and trusts only the built-in beacon and timestamp authorities or those you specify. The last line says `proven`, `consistent, but not proven` (with the reason), or `wrong` (exit code 1). See docs/build/raffle.md.',
  ],
  withoutToken: true,
  parameters: [saleId],
  options: [
    { flags: '--require-proof', about: 'exit 1 unless the raffle is proven' },
    {
      flags: '--roots <file>',
      about: 'root certificates (PEM) of timestamp authorities to trust instead of the public ones',
      parse: readRoots,
    },
    {
      flags: '--chain <file>',
      about: "another beacon to trust, as the JSON from its chain's `/info`",
      parse: readChain,
    },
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
    throw usageFailure(`${file} must contain PEM certificates`);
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
      `${file} must describe a chain like quicknet in JSON, with hash, public_key, genesis_time and period`,
    );
  }
}
