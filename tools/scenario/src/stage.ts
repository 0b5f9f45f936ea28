import type { View } from '@floodgate/contracts';

import type { RunFile } from '@floodgate/local-platform/supervisor/run-file.js';
import { HttpClient, type Call, type Listener } from './buyers/http-client.js';
import type { Attempt, Purchase } from './buyers/history.js';
import { Pauses } from './buyers/pauses.js';
import type { Press } from './plan/attempt-rules.js';
import type { Plan } from './plan/plan.js';
import { signToken } from './buyers/sign-token.js';
import type { Caller } from './caller.js';
import { Tally } from './report/tally.js';
import type { CheckedItem } from './verdict/evidence.js';

/** The created sale, with the data that buyers need. */
export interface StagedSale {
  id: string;
  merchant: Caller;
  /** How long a buyer can have to pay. */
  paymentWindowMs: number;
  /** Buyers pay when they collect the goods. */
  isPickup?: boolean;
  opensAtMs: number;
  /** In the order of the plan's items. */
  items: View.SaleItemView[];
}

/** Shared by all clients of a run: connections, tokens, the history. */
export class Stage {
  readonly pauses = new Pauses();
  readonly tally = new Tally();
  /** By idempotency key. */
  readonly attempts = new Map<string, Attempt>();
  /** By reservation id. */
  readonly purchases = new Map<string, Purchase>();
  /** Only for attempts, so that they do not queue behind polls. Few connections would make them wait here, not at the gateway. */
  readonly rush: HttpClient;
  /** For payments and cancellations, so that they do not queue behind polls. */
  readonly till: HttpClient;
  /** For everything else. */
  readonly calm: HttpClient;
  readonly streams: HttpClient;
  private readonly tokens = new Map<string, string>();
  private readonly providers = new Map<string, HttpClient>();

  /**
   * @param options.addressOf a buyer's address, which the player sends in X-Forwarded-For like a proxy
   * @param options.onResponse called with every response, in any client of the run
   */
  constructor(
    readonly run: RunFile,
    readonly plan: Plan,
    private readonly options: { addressOf?: (buyer: string) => string; onResponse?: Listener } = {},
  ) {
    const { onResponse } = options;
    this.rush = new HttpClient(run.gatewayUrl, 512, onResponse);
    this.till = new HttpClient(run.gatewayUrl, 128, onResponse);
    this.calm = new HttpClient(run.gatewayUrl, 128, onResponse);
    this.streams = new HttpClient(run.gatewayUrl, streamsMax);
  }

  /** A buyer's token. It is signed here, to avoid thousands of log-ins. */
  tokenOf(buyer: string): string {
    return this.tokens.getOrInsertComputed(buyer, () => signToken(this.run.jwtSecret, buyer, ['buyer']));
  }

  /** The token and the address for a buyer's call. */
  as(buyer: string): Pick<Call, 'token' | 'from'> {
    const token = this.tokenOf(buyer);
    const { addressOf } = this.options;
    return addressOf ? { token, from: addressOf(buyer) } : { token };
  }

  /** Requests to the gateway so far, including the few of the staff. */
  get requests(): number {
    return this.rush.sent + this.till.sent + this.calm.sent + this.streams.sent;
  }

  /** The history of the planned attempt's key. */
  attemptOf(press: Press, sale: StagedSale): Attempt {
    let attempt = this.attempts.get(press.key);
    if (!attempt) {
      const items = press.items.map(({ item, quantity }) => ({ itemId: sale.items[item]!.id, quantity }));
      this.attempts.set(press.key, (attempt = { key: press.key, buyer: press.buyer, items, exchanges: [] }));
    }
    return attempt;
  }

  /** The plan's items, with the ids that they have in the sale. */
  itemsOf(sale: StagedSale): CheckedItem[] {
    return this.plan.items.map(({ quota, perAccount, price }, at) => ({
      itemId: sale.items[at]!.id,
      quota,
      perAccount,
      price,
    }));
  }

  /** The HTTP client for the payment provider at this address. */
  providerAt(origin: string): HttpClient {
    return this.providers.getOrInsertComputed(origin, () => new HttpClient(origin, 16, this.options.onResponse));
  }

  async close(): Promise<void> {
    this.pauses.stop();
    await Promise.all(
      [this.rush, this.till, this.calm, this.streams, ...this.providers.values()].map((client) => client.close()),
    );
  }
}

/** The maximum of open event streams; other buyers poll. Each stream needs its own connection. */
export const streamsMax = 48;

/** Runs `act`, and closes the stage afterwards. When `signal` aborts, all sleeps end. */
export async function onStage<T>(stage: Stage, signal: AbortSignal, act: () => Promise<T>): Promise<T> {
  const stop = (): void => stage.pauses.stop();
  if (signal.aborted) stop();
  signal.addEventListener('abort', stop, { once: true });
  try {
    return await act();
  } finally {
    signal.removeEventListener('abort', stop);
    await stage.close();
  }
}
