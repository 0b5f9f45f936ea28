import { Semaphore } from '@floodgate/platform';
import { ProviderBusyError } from '../payment-provider.js';
import { WalletRefusal } from '../wallet/wallet-http.js';

/** A call waits for a slot as long as it waits for the provider's other limits. */
const waitMaxMs = 2_000;

/**
 * Keeps the calls that a provider refuses below a number per second. Any call may be refused, so each one needs a slot. A refused call
 * keeps its slot for another second; other calls free it at once.
 */
export class FailureLimit {
  private readonly slots: Semaphore;
  private keptMs = 1_000;

  constructor(private readonly perSecond: number) {
    this.slots = new Semaphore(perSecond, { waitMaxMs });
  }

  /** Divides the limit equally among the instances. With more instances than slots, each has one and keeps it longer. */
  divide(instances: number): void {
    this.slots.limit = Math.max(1, Math.floor(this.perSecond / instances));
    this.keptMs = 1_000 * Math.max(1, instances / this.perSecond);
  }

  /** Throws {@link ProviderBusyError} if no slot becomes free in time. */
  async run<T>(call: () => Promise<T>): Promise<T> {
    if (!(await this.slots.acquire()))
      throw new ProviderBusyError('the provider refuses too many calls at the moment', this.keptMs);
    try {
      const result = await call();
      this.slots.release();
      return result;
    } catch (error) {
      const isRefused = error instanceof WalletRefusal || error instanceof ProviderBusyError;
      if (isRefused) setTimeout(() => this.slots.release(), this.keptMs).unref();
      else this.slots.release();
      throw error;
    }
  }
}
