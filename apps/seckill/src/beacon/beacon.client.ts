import { createHash } from 'node:crypto';
import type { BeaconRound, NamedRound } from '@floodgate/contracts';
import { createLogger, errorText, OutboundClient } from '@floodgate/platform';
import { z } from 'zod';
import { isSigned, type BeaconChain } from './beacon-chain.js';

const responseSchema = z.object({ round: z.int(), signature: z.string().regex(/^[0-9a-f]{96}$/) });

export interface BeaconOptions {
  /** Servers that publish the rounds. Without any, no beacon takes part in draws. */
  urls: readonly string[];
  chain: BeaconChain;
  /** How long to wait for one server. */
  timeoutMs?: number;
}

/**
 * Gets rounds of the public random beacon drand. A round is a random number that drand publishes at a fixed time and nobody can predict.
 */
export class BeaconClient {
  private readonly logger = createLogger('line');
  private readonly outbound: OutboundClient;

  constructor(private readonly options: BeaconOptions) {
    this.outbound = new OutboundClient({ reach: 'any', timeoutMs: options.timeoutMs ?? 2_000, bytesMax: 4_096 });
  }

  get chain(): BeaconChain {
    return this.options.chain;
  }

  get isOn(): boolean {
    return this.options.urls.length > 0;
  }

  /** Requests a round from one server after another. @returns null if none has the round with the right signature */
  async get({ chain, round }: Pick<NamedRound, 'chain' | 'round'>): Promise<BeaconRound | null> {
    // The configured chain may have changed since the round was selected.
    if (chain !== this.options.chain.hash) return null;
    for (const url of this.options.urls) {
      try {
        return await this.request(url, round);
      } catch (error) {
        this.logger.warn({ url, round }, `no round of the beacon: ${errorText(error)}`);
      }
    }
    return null;
  }

  /** Requests a round from every server. `error` is null if it came with the right signature. */
  tryEach(round: number): Promise<{ host: string; error: string | null }[]> {
    return Promise.all(
      this.options.urls.map(async (url) => ({
        host: new URL(url).host,
        error: await this.request(url, round).then(() => null, errorText),
      })),
    );
  }

  private async request(url: string, round: number): Promise<BeaconRound> {
    const { chain } = this.options;
    const { status, body } = await this.outbound.request(`${url.replace(/\/+$/, '')}/${chain.hash}/public/${round}`);
    if (status !== 200) throw new Error(`status ${status}`);
    const { signature, ...responded } = responseSchema.parse(JSON.parse(body.toString()));
    if (responded.round !== round) throw new Error(`this is round ${responded.round}`);
    if (!(await isSigned(chain, round, signature))) throw new Error('the signature is not that of the chain');
    const randomness = createHash('sha256').update(signature, 'hex').digest('hex');
    return { chain: chain.hash, round, randomness, signature };
  }
}
