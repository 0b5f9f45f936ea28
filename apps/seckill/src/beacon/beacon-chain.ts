import { once } from 'node:events';
import path from 'node:path';
import { Worker } from 'node:worker_threads';
import { z } from 'zod';

const scheme = 'bls-unchained-g1-rfc9380';

const hex = (bytes: number) => z.string().regex(new RegExp(`^[0-9a-f]{${bytes * 2}}$`), `must be ${bytes} bytes, hex`);

/** A chain of the public beacon drand, as a server describes it at `/CHAIN/info`. */
export const beaconChainSchema = z.object({
  hash: hex(32),
  public_key: hex(96),
  /** Seconds from one round to the next. */
  period: z.int().min(1),
  /** The time of the first round, in Unix seconds. */
  genesis_time: z.int().min(0),
  schemeID: z.literal(scheme, `must be ${scheme}`),
});
export type BeaconChain = z.infer<typeof beaconChainSchema>;

/** The chain that drand recommends for new applications: https://docs.drand.love/blog/quicknet-live-on-loe-mainnet */
export const quicknet: BeaconChain = {
  hash: '52db9ba70e0cc0f6eaf7803dd07447a1f5477735fd3f661792ba94600c84e971',
  public_key:
    '83cf0f2896adee7eb8b5f01fcad3912212c437e0073e911fb90022d3e760183c8c4b450b6a0a6c3ac6a5776a2d1064510d1fec758c921cc22b0e17e63aaf4bcb5ed66304de9cf809bd274ca73bab4af5a6e9c76a4bc09e76eae8991ef5ece45a',
  period: 3,
  genesis_time: 1_692_803_367,
  schemeID: scheme,
};

/**
 * Whether a round was signed by the chain. The check runs in a worker thread, because it takes 0.4 s of CPU time while other sales may be
 * open.
 * @param signature as hex digits
 */
export async function isSigned(chain: BeaconChain, round: number, signature: string): Promise<boolean> {
  const file = new URL(`./beacon-worker.${path.extname(import.meta.url).slice(1)}`, import.meta.url);
  const worker = new Worker(file, { workerData: { publicKey: chain.public_key, round, signature } });
  const [response] = (await once(worker, 'message')) as [boolean];
  return response;
}
