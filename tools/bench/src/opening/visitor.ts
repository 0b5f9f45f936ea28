import type { Client, KeyStore, SaleSession, SaleView, ServerClock } from '@floodgate/client';
import { responseOf, type Browser } from './browser.js';
import type { Moment, Storefront } from './storefront.js';

/** What a visitor finds, and the item that the visitor wants. */
export interface Scene {
  readonly storefront: Storefront;
  readonly origin: URL;
  readonly saleId: string;
  readonly itemId: string;
  /** The description in the page's HTML, if it has one. */
  readonly description: string | undefined;
  /** Waits while a buyer types the address. */
  readonly typeAddress: () => Promise<void>;
  /** Pays on the provider's page. It resolves when the provider has sent the buyer back. */
  readonly payAt: (redirectUrl: string) => Promise<void>;
}

/** `unpaid`: has a unit, but could not start the payment. */
export type Outcome = 'paid' | 'unpaid' | 'lost';

/** What every buyer types. */
export const recipient = {
  name: 'Ann Baker',
  mail: 'ann@example.com',
  lines: ['10 Mill Road'],
  city: 'London',
  postalCode: 'SW1A 2AA',
  country: 'GB',
};

/** In versions without a queue, a line calls so many numbers at the opening, and then one in each millisecond. */
const calledAtOpeningMax = 400;
/** After these refusals, a page tries again by itself. */
const passing = ['NO_ANSWER', 'SALE_PAUSED', 'SALE_NOT_OPEN'];
/** A call that starts like this is about the buyer, so it has the buyer's token. */
const personal = /^\/v1\/(orders|reservations|me)\//;

/**
 * A buyer who is logged in, opens the page of a sale, and asks for a unit at once. The storefront's own
 * client joins, polls and reserves, so this class has no rules about the queue.
 */
export class Visitor {
  /** In the waiting line; null until the page knows it. */
  number: number | null = null;
  private readonly storage = memoryStorage();
  private client!: Client;
  private session: SaleSession | null = null;
  /** Hears each change of the view. */
  private onChange: (() => void) | null = null;
  private orderId = '';
  private hasLeft = false;

  constructor(
    private readonly scene: Scene,
    private readonly browser: Browser,
    private readonly token: string,
  ) {}

  /** The page stays open after the outcome. It never resolves if the visitor leaves first. */
  async visit(): Promise<Outcome> {
    await this.openPage();
    const hasUnit = await (this.scene.storefront.entersQueue ? this.enterQueue() : this.reserveAtTurn());
    return hasUnit ? this.buy() : 'lost';
  }

  leave(): void {
    this.hasLeft = true;
    this.session?.close();
    this.browser.close();
  }

  private readonly fetch: Browser['fetch'] = async (path, init) => {
    const { description } = this.scene;
    if (description === undefined || !path.endsWith('/description')) return this.browser.fetch(path, init);
    return responseOf(200, {}, { text: () => description });
  };

  private async openPage(): Promise<void> {
    const { storefront, saleId } = this.scene;
    await this.browser.load(`/sale/${saleId}`, 'document');
    const token = (): string => this.token;
    this.client = storefront.createClient({ token, fetch: this.fetch, storage: this.storage });
    withoutTicks(this.client.clock, (timeMs) => this.delayAt(timeMs));
    await this.request('loaded');
    if (this.hasLeft) return;
    this.session = storefront.openSale(this.client, saleId);
    this.session.subscribe(() => {
      this.number ??= this.session!.view.place?.number ?? null;
      this.onChange?.();
    });
  }

  /**
   * Thousands of pages that all notice the opening in the same millisecond would stop the load generator for a second. So they notice it
   * in the order of their numbers, still before a line can call them.
   */
  private delayAt(timeMs: number): number {
    const isOpening = timeMs === Date.parse(this.session?.view.sale?.opensAt ?? '');
    return isOpening ? Math.max(0, (this.number ?? 0) - calledAtOpeningMax) : 0;
  }

  /** A loser waits for returned units until the sale ends. @returns whether the buyer has a unit */
  private async enterQueue(): Promise<boolean> {
    await this.until(({ phase }) => phase !== 'loading');
    void this.request('waiting');
    const items = [{ itemId: this.scene.itemId, quantity: 1 }];
    const result = await this.session!.reserve(items, { waitsForReturns: true, allowPartial: true });
    if (result.ok) this.orderId = result.value.reservationId;
    return result.ok;
  }

  /** What the pages of versions without a queue do. @returns whether the buyer has a unit */
  private async reserveAtTurn(): Promise<boolean> {
    const { storefront, itemId } = this.scene;
    await this.until(({ place, phase }) => place !== null || (phase !== 'loading' && phase !== 'upcoming'));
    void this.request('waiting');
    for (;;) {
      await this.until((view) => ['open', 'sold-out'].includes(view.phase) && storefront.laterIn(view) === null);
      if (this.session!.view.place?.state === 'over' && !storefront.reservesWhenOver) return false;
      const result = await this.session!.reserve([{ itemId, quantity: 1 }]);
      if (result.ok) this.orderId = result.value.reservationId;
      if (result.ok || !passing.includes(result.code)) return result.ok;
      const { view } = this.session!;
      await this.until((next) => next !== view);
    }
  }

  private async buy(): Promise<Outcome> {
    const { origin, saleId, typeAddress, payAt } = this.scene;
    void this.request('reserved');
    await this.until(({ toPay }) => toPay !== null);
    await typeAddress();
    await this.request('address typed');
    const returnUrl = `${origin.origin}/sale/${saleId}`;
    const payment = await this.session!.pay(this.orderId, { returnUrl });
    if (!payment.ok) return 'unpaid';
    this.session!.close();
    await payAt(payment.value.redirectUrl);
    await this.openPage();
    await this.until(({ reservations }) => reservations.some(({ state }) => state === 'PAID' || state === 'FULFILLED'));
    await this.request('returned');
    return 'paid';
  }

  private until(isReached: (view: SaleView) => boolean): Promise<void> {
    return new Promise((resolve) => {
      this.onChange = () => {
        if (this.hasLeft || !isReached(this.session!.view)) return;
        this.onChange = null;
        resolve();
      };
      this.onChange();
    });
  }

  private request(moment: Moment): Promise<unknown> {
    return Promise.all(this.scene.storefront.requests[moment].map((entry) => this.send(entry)));
  }

  private send(entry: string): Promise<unknown> {
    if (entry.startsWith('/')) return this.browser.load(entry, entry.endsWith('.js') ? 'script' : 'image');
    const [method, template] = entry.split(' ') as ['GET' | 'PUT', string];
    const path = template.replace('{sale}', this.scene.saleId).replace('{order}', this.orderId);
    return this.client.request(
      path,
      method === 'PUT' ? { method, body: recipient } : { anonymous: !personal.test(path) },
    );
  }
}

/** The description that the gateway has put into the page of a sale. */
export async function embeddedDescription(gatewayUrl: string, saleId: string): Promise<string | undefined> {
  const html = await (await fetch(new URL(`/sale/${saleId}`, gatewayUrl))).text();
  return /\/description">([^<]*)<\/script>/.exec(html)?.[1];
}

/** The client looks at its clock every second, because a phone may sleep. For a whole crowd that costs too much. */
function withoutTicks(clock: ServerClock, delayAt: (timeMs: number) => number): void {
  const at = clock.at.bind(clock);
  clock.at = (timeMs, callback) => {
    const idleMs = timeMs - Date.now() - 500;
    if (!clock.isKnown || idleMs <= 0) return at(timeMs, callback);
    let stop = (): void => clearTimeout(timer);
    const timer = setTimeout(() => (stop = at(timeMs + delayAt(timeMs), callback)), idleMs);
    return () => stop();
  };
}

function memoryStorage(): KeyStore {
  const values = new Map<string, string>();
  return {
    getItem: (name) => values.get(name) ?? null,
    setItem: (name, value) => void values.set(name, value),
    removeItem: (name) => void values.delete(name),
  };
}
