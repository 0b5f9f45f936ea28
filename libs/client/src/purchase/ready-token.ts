import type { Client } from '../client.js';
import { keepToken } from '../entry/entry-token.js';
import type { SaleView } from '../session/sale-view.js';
import { hasPaidForAll } from '../session/stock-pace.js';

/** Keeps an entry token ready in a first-come sale, for as long as the buyer may get a unit. */
export class ReadyToken {
  #buyer: string | null = null;
  #opensAt: string | undefined;
  #stop: (() => void) | undefined;

  constructor(private readonly client: Client) {}

  see(view: SaleView, account: string | null | undefined): void {
    const { sale, phase } = view;
    if (!sale?.firstCome || phase === 'loading' || phase === 'ended') return this.stop();
    const mayReturn = sale.items.some(({ unpaid, nextUnitsAt }) => unpaid || nextUnitsAt);
    this.#buyer = account && !hasPaidForAll(view) && (phase !== 'sold-out' || mayReturn) ? account : null;
    if (sale.opensAt === this.#opensAt) return;
    this.stop();
    this.#opensAt = sale.opensAt;
    this.#stop = keepToken(this.client, sale, () => this.#buyer);
  }

  stop(): void {
    this.#stop?.();
    this.#stop = this.#opensAt = undefined;
  }
}
