import { isWorthShowing, otherOrderIn, type Result } from '../http/refusal.js';
import type { SaleSession } from '../session/sale-session.js';
import type { Stored } from './stored.js';
import type { BuyOptions, Items, PurchaseOptions } from './types.js';

/** Sends the buyer's requests, and tells the page once how each has ended. */
export class Requests {
  #announced: string | undefined;
  #onQueued: (() => void) | undefined;

  /** @param joined whether this tab joined the queue. It then announces the order, even after a reload */
  constructor(
    private readonly sale: SaleSession,
    private readonly joined: Stored<boolean>,
    private readonly options: PurchaseOptions,
  ) {}

  /** Resolves as soon as the request is decided or in the queue, where it stays even if its items sell out. */
  submit(items: Items, maxTotal: BuyOptions['maxTotal']): Promise<Result<unknown>> {
    const { allowPartial = false, entryOptions } = this.options;
    const options = { allowPartial, ...entryOptions?.(items), maxTotal, waitsForReturns: true };
    return new Promise((resolve, reject) => {
      this.untilDecided(items, options).then(resolve, reject);
      this.#onQueued = () => resolve({ ok: true, value: null });
    });
  }

  readonly untilDecided: SaleSession['reserve'] = async (items, options) => {
    const result = await this.sale.reserve(items, options);
    const orderId = result.ok ? result.value.reservationId : otherOrderIn(result);
    if (orderId) this.#announce(orderId);
    if (!result.ok && isWorthShowing(result)) this.options.onRefused?.(result);
    return result;
  };

  /** Call it after each change of the sale's view. */
  see(): void {
    const { entry, busy } = this.sale.view;
    if (entry?.state === 'ORDERED' && entry.reservationId && this.joined.get()) this.#announce(entry.reservationId);
    const onQueued = this.#onQueued;
    if (busy || !onQueued) return;
    this.#onQueued = undefined;
    // A refused change leaves the earlier request in the view, and its refusal follows in the same tick.
    void Promise.resolve().then(() => {
      if (!this.sale.view.wanted || this.sale.view.refusal) return;
      this.joined.set(true);
      onQueued();
    });
  }

  #announce(reservationId: string): void {
    if (!this.sale.view.wanted) this.joined.set(null);
    if (reservationId === this.#announced) return;
    this.#announced = reservationId;
    this.options.onReserved?.(reservationId);
  }
}
