import type { Client } from '../client.js';
import { getUnpaidReservations } from '../reserve/unpaid.js';
import type { SaleView } from '../session/sale-view.js';
import type { PurchaseState } from './types.js';

/** Tracks the limit on unpaid orders. Only the platform knows which ones count, but it is only asked for a buyer near the limit. */
export class UnpaidWatch {
  counts: PurchaseState['unpaid'] = null;
  /** The orders for which the platform was last asked. */
  #askedFor: string | null = null;

  constructor(
    private readonly client: Client,
    private readonly onChange: () => void,
  ) {}

  see({ sale, reservations, refusal, isLoggedIn }: SaleView): void {
    const limit = isLoggedIn && sale?.limits.unpaidReservations;
    // With payment at pickup, a PAID order may be a free one that is waiting to be collected.
    const states = ['ORDERED', 'RELEASED', ...(sale?.payment === 'at-pickup' ? ['PAID'] : [])];
    const unpaid = reservations.filter(({ state }) => states.includes(state));
    const isRefused = refusal?.code === 'LIMIT_REACHED' && !!refusal.unpaidReservations;
    if (sale && limit && (isRefused || unpaid.length >= Math.max(1, limit - 1))) {
      void this.#load(sale.id, [isRefused, ...unpaid.map(({ id, state }) => id + state)].join());
      return;
    }
    this.#askedFor = null;
    this.counts = limit ? { open: 0, abandoned: 0, left: limit - unpaid.length } : null;
  }

  /** Asks again with the next view, because the shop may have reset the count. */
  expire(): void {
    this.#askedFor &&= 'expired';
  }

  async #load(saleId: string, orders: string): Promise<void> {
    if (orders === this.#askedFor) return;
    if (this.#askedFor === null) this.counts = null;
    this.#askedFor = orders;
    const response = await getUnpaidReservations(this.client, saleId);
    if (orders !== this.#askedFor) return;
    this.counts = response.ok ? response.value : null;
    this.onChange();
  }
}
