import type { Client } from '../client.js';
import type { checkRaffleDraw } from '../raffle/check-draw.js';
import { checkRaffleResult } from '../raffle/check.js';
import * as cryptography from '../raffle/cryptography.js';
import type { RaffleCheckOptions } from '../raffle/verdict.js';
import { problem, scriptedClient, tokenOf } from './scripted-client.js';
import { sampleResponse, sampleRoot, type StampedRaffle } from './stamped-raffle-sample.js';

/** Each signature is verified once, because that takes longer than the rest of a check. */
const verified = new Map<string, boolean>();
const isSigned: typeof cryptography.isSigned = (...values) => {
  const key = values.join(' ');
  if (!verified.has(key)) verified.set(key, cryptography.isSigned(...values));
  return verified.get(key)!;
};
export const tools = { ...cryptography, isSigned, roots: [sampleRoot] };

export const platformOf = (
  made: StampedRaffle,
  onRequest?: (part: string) => void,
): ReturnType<typeof scriptedClient> =>
  scriptedClient(
    ({ path }) => {
      const part = path.replace('/v1/sales/S1/raffle', '');
      onRequest?.(part);
      return sampleResponse(made, part) ?? problem(404, 'NOT_FOUND');
    },
    { token: () => tokenOf(made.account) },
  );

/** `proven`, what is missing, or the fault. */
export async function verdictOf(
  client: Client,
  options?: RaffleCheckOptions,
  check: Check = checkRaffleResult,
): Promise<string> {
  const result = await check(client, 'S1', { ...tools, ...options });
  if (!result.ok) return result.code;
  const { verdict, missing, fault } = result.value;
  return verdict === 'wrong' ? `wrong: ${fault}` : [verdict, ...missing].join(' ');
}
type Check = typeof checkRaffleResult | typeof checkRaffleDraw;
