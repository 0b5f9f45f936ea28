import type { OperationResponse } from '@floodgate/contracts/api';
import type { VirtualBuyer } from '@floodgate/platform/load';
import type { Browser } from '../browser/browser.js';

export type Stock = OperationResponse<'getSaleStock'>;
export type Description = OperationResponse<'getSaleDescription'>;

/** An open page of a sale, as the code that waits for the result sees it. */
export interface Page {
  readonly buyer: VirtualBuyer;
  readonly browser: Browser;
  readonly description: Description;
  readonly stock: Stock;
  readonly hasPaid: boolean;
  /** Updates `stock`. */
  readStock(): Promise<void>;
  sleep(ms: number): Promise<void>;
  /** The buyer is in the queue. @param rank null before the draw */
  showRank(rank: number | null): void;
  /** The page says that the buyer has won, or that their size has sold out. */
  showResult(): void;
}

interface Embedded {
  readonly description: Description;
  readonly stock: Stock | undefined;
  readonly stockUntilMs: number;
}

/** The proxy serves the same copy of a page for this long. */
const cachedMs = 10_000;

/** The data in a sale's HTML. Visitors share it, because unpacking every page would keep the load generator busy. */
export class PageData {
  private isReading = false;
  private readAtMs = Date.now();

  private constructor(
    private readonly url: URL,
    private embedded: Embedded,
  ) {}

  static async read(gatewayUrl: string, saleId: string): Promise<PageData> {
    const url = new URL(`/sale/${saleId}`, gatewayUrl);
    return new PageData(url, await embeddedAt(url));
  }

  get description(): Description {
    return this.embedded.description;
  }

  /** Undefined if the page has to request it. */
  currentStock(): Stock | undefined {
    if (Date.now() - this.readAtMs >= cachedMs && !this.isReading) void this.refresh();
    return Date.now() < this.embedded.stockUntilMs ? this.embedded.stock : undefined;
  }

  private async refresh(): Promise<void> {
    this.isReading = true;
    this.readAtMs = Date.now();
    this.embedded = await embeddedAt(this.url).catch(() => this.embedded);
    this.isReading = false;
  }
}

async function embeddedAt(url: URL): Promise<Embedded> {
  const html = await (await fetch(url, { signal: AbortSignal.timeout(cachedMs) })).text();
  const description = /\/description"[^>]*>([^<]*)<\/script>/.exec(html)?.[1];
  if (!description) throw new Error(`${url.pathname} does not contain the sale's description`);
  const [, until = 0, stock] = /\/stock" data-until="(\d+)"[^>]*>([^<]*)<\/script>/.exec(html) ?? [];
  return { description: JSON.parse(description), stock: stock && JSON.parse(stock), stockUntilMs: Number(until) };
}
