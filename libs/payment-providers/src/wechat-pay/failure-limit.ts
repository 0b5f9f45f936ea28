import { ProviderBusyError } from '../payment-provider.js';
import { WalletRefusal } from '../wallet/wallet-http.js';

/** A call waits for a slot as long as it waits for the provider's other limits. */
const waitMaxMs = 2_000;

/**
 * Keeps the calls that a provider refuses below a number per second. Any call may be refused, so each one needs a slot. A refused call
 * keeps its slot for another second; other calls free it at once.
 */
export class FailureLimit {
  private readonly waiting = new Set<() => void>();
  private used = 0;
  private slots: number;
  private keptMs = 1_000;

  constructor(private readonly perSecond: number) {
    this.slots = perSecond;
  }

  /** Divides the limit equally among the instances. With more instances than slots, each has one and keeps it longer. */
  divide(instances: number): void {
    this.slots = Math.max(1, Math.floor(this.perSecond / instances));
    this.keptMs = 1_000 * Math.max(1, instances / this.perSecond);
  }

  /** Throws {@link ProviderBusyError} if no slot becomes free in time. */
  async run<T>(call: () => Promise<T>): Promise<T> {
    await this.take();
    try {
      const result = await call();
      this.free();
      return result;
    } catch (error) {
      const isRefused = error instanceof WalletRefusal || error instanceof ProviderBusyError;
      if (isRefused) setTimeout(() => this.free(), this.keptMs).unref();
      else this.free();
      throw error;
    }
  }

  private take(): Promise<void> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => {
        this.waiting.delete(start);
        reject(new ProviderBusyError('the provider refuses too many calls at the moment', this.keptMs));
      }, waitMaxMs);
      const start = (): void => {
        clearTimeout(timer);
        resolve();
      };
      this.waiting.add(start);
      this.serve();
    });
  }

  private free(): void {
    this.used--;
    this.serve();
  }

  private serve(): void {
    for (const start of this.waiting) {
      if (this.used >= this.slots) return;
      this.used++;
      this.waiting.delete(start);
      start();
    }
  }
}
