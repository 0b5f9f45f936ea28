import type { Config } from '../../config.js';

export type DrawConfig = Partial<Pick<Config, 'RAFFLE_ROUND_DELAY_SECONDS' | 'WITNESS_URLS'>>;

/** The settings of this process for the draws of raffles. */
export class DrawSettings {
  /** For raffles that are approved now. Ten minutes let the list be stamped also after a restart or a short outage of the witness. */
  readonly delaySeconds: number;
  /** Raffles of format 1 get their round at the closing. Their merchants have planned with one minute. */
  readonly earlierDelaySeconds: number;
  readonly witnessUrls: readonly string[];

  constructor({ RAFFLE_ROUND_DELAY_SECONDS: delaySeconds, WITNESS_URLS: witnessUrls = [] }: DrawConfig) {
    this.delaySeconds = delaySeconds ?? 600;
    this.earlierDelaySeconds = delaySeconds ?? 60;
    this.witnessUrls = witnessUrls;
  }
}
