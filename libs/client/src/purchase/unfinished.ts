import type { Client } from '../client.js';
import type { SaleView } from '../session/sale-view.js';
import { stored, type Stored } from './stored.js';

/** `sending`: a request has not become an order yet. `request`: it is in the queue. `reservation`: the order is unpaid. */
type Step = 'sending' | 'request' | 'reservation';

/** Until when each unfinished step matters, by `STEP SALE_ID`. It holds nothing personal. */
const notesOf = (client: Client): Stored<Record<string, string>> => stored(client.storage, 'unfinished');

/** The sales in which this device has a request under way. Keep their sessions open to show the result on other pages. */
export const unfinishedSales = (client: Client): string[] => [
  ...new Set(
    Object.keys(notesOf(client).get() ?? {}).flatMap((key) => /^(?:sending|request) (.*)/.exec(key)?.[1] ?? []),
  ),
];

/** Call it when the buyer logs out on purpose. Otherwise a buyer with an unfinished purchase gets the state `login-expired`. */
export const forgetPurchases = (client: Client): void => notesOf(client).set(null);

/** When to look for a lost order, counted from the moment the page is shown. */
const searchesMs = [1_000, 3_000, 6_000, 10_000, 14_000, 20_000];

/** Remembers how far a purchase got, for a page that reloads or loses its login. */
export class Unfinished {
  /** Only changes are written, so that an idle tab cannot undo another tab's notes, or `forgetPurchases`. */
  readonly #seen: Partial<Record<Step, string | null>> = { sending: null };
  #searches: ReturnType<typeof setTimeout>[] = [];

  constructor(
    private readonly client: Client,
    private readonly saleId: string,
  ) {}

  see({ sale, busy, reservations, toPay, entry, wanted, isLoggedIn }: SaleView, hasAccount: boolean): void {
    if (!sale) return;
    const isSending = busy === 'reserving' || reservations.some(({ state }) => state === 'QUEUED');
    if (this.#searches.length > 0 && (toPay || isSending)) this.#endSearch();
    this.#note('sending', isSending ? sale.closesAt : null);
    // Undefined: the session does not know yet, or no longer.
    this.#note('reservation', reservations.length > 0 ? (toPay?.payBy ?? null) : undefined);
    this.#note('request', hasAccount && isLoggedIn && entry !== undefined ? wanted && sale.closesAt : undefined);
  }

  beforeLogout(nowMs: number): 'reservation' | 'request' | null {
    return (['reservation', 'request'] as const).find((step) => Date.parse(this.#read(step) ?? '') > nowMs) ?? null;
  }

  /**
   * Looks for a reservation that was being made when the page reloaded, or in a tab that is now frozen. The platform only lists it once
   * it has become an order, which can be after this page's first request.
   */
  search(refresh: () => unknown): void {
    this.stop();
    if (this.#seen.sending || !this.#read('sending')) return;
    this.#searches = searchesMs.map((ms) => setTimeout(refresh, ms));
    this.#searches.push(setTimeout(() => this.#endSearch(), searchesMs.at(-1)));
  }

  stop(): void {
    for (const timer of this.#searches.splice(0)) clearTimeout(timer);
  }

  #endSearch(): void {
    this.stop();
    this.#write('sending', null);
  }

  #note(step: Step, until: string | null | undefined): void {
    if (until === undefined) delete this.#seen[step];
    else if (until !== this.#seen[step]) this.#write(step, (this.#seen[step] = until));
  }

  #read(step: Step): string | undefined {
    return notesOf(this.client).get()?.[`${step} ${this.saleId}`];
  }

  #write(step: Step, until: string | null): void {
    const key = `${step} ${this.saleId}`;
    const { [key]: before = null, ...others } = notesOf(this.client).get() ?? {};
    if (until !== before) notesOf(this.client).set(until ? { ...others, [key]: until } : others);
  }
}
