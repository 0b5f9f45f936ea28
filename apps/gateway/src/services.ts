import { Injectable, Logger } from '@nestjs/common';
import { refuse, type ResponseOf, type RequestOf, type Refusal, type RequestName } from '@floodgate/contracts';
import { Batcher, InfrastructureError, RequestClient, RequestError, type BatcherOptions } from '@floodgate/platform';

/** Requests that may take longer than the usual three seconds. Forwarded operations have their time in `x-forward`. */
const timeoutsMs: Partial<Record<RequestName, number>> = {
  'reconcile-sale': 60_000,
  'find-buyer': 30_000,
  'erase-buyer': 30_000,
  'find-account': 15_000,
  'erase-account': 15_000,
  'get-sale-report': 15_000,
  'draw-raffle': 60_000,
  'get-raffle-list': 10_000,
  'get-raffle-proof': 10_000,
  'get-raffle-winners': 10_000,
  'examine-servers': 15_000,
  'examine-beacon': 15_000,
  'examine-witness': 15_000,
  'examine-notifications': 20_000,
  'start-payment': 10_000,
  'change-stock': 10_000,
  'move-sale': 5_000,
  'copy-sale': 10_000,
  'update-sale': 10_000,
  'preview-sale-update': 10_000,
  'create-activity': 10_000,
  'move-activity': 10_000,
  'store-picture': 60_000,
  'read-picture-size': 15_000,
  'import-codes': 15_000,
  'remove-codes': 15_000,
  'move-codes': 15_000,
  'get-code-pool': 15_000,
};

/** Requests that every buyer makes, and that the gateway does not combine into batches itself. */
const bundled = new Set<RequestName>([
  'start-payment',
  'check-payment',
  'use-payment-page',
  'get-order',
  'list-reservations',
  'set-recipient',
  'enter-raffle',
  'get-raffle-entry',
]);

/** In a rush, payments that start within 25 ms leave in the same turn, and so in one bundle. A single one does not wait. */
const startsTogether = { sizeMax: 128, batchesInFlightMax: Infinity, paceMs: () => 25 } as const;

/** The same for pages that load their reservations. They can wait a little longer. */
const listsTogether = { ...startsTogether, rushPaceMs: () => 100 } as const;

const departuresOf = (options: BatcherOptions): Batcher<null, null> =>
  new Batcher((waiting) => Promise.resolve(waiting), options);

/** Sends requests to the other services. A missing answer becomes a refusal. */
@Injectable()
export class Services {
  private readonly logger = new Logger('Services');
  private readonly departures = new Map<RequestName, Batcher<null, null>>([
    ['start-payment', departuresOf(startsTogether)],
    ['list-reservations', departuresOf(listsTogether)],
  ]);

  constructor(private readonly client: RequestClient) {}

  /** Whether requests have a second way if the broker is away. */
  get hasFallback(): boolean {
    return this.client.fallback.isOn;
  }

  /**
   * Without a response the result is `UNAVAILABLE` or `OVERLOADED`, although the request may have been carried out:
   * requests that must not run twice have an idempotency key.
   */
  async request<N extends RequestName>(
    name: N,
    body: RequestOf<N>,
    timeoutMs = timeoutsMs[name],
  ): Promise<ResponseOf<N> | Refusal> {
    const departures = this.departures.get(name);
    if (departures) await departures.request(null);
    try {
      return await this.client.request(name, body, { timeoutMs, isBundled: bundled.has(name) });
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      if (error.code === 'FAILED') this.logger.error(error.message);
      return error.code === 'OVERLOADED'
        ? refuse('OVERLOADED', 'too-many-requests')
        : refuse('UNAVAILABLE', 'service-unavailable');
    }
  }
}

/** Whether the response is a refusal, for responses that are plain values. */
export const isRefusal = (response: object): response is Refusal => 'ok' in response && response.ok === false;

/** Thrown by a batch that got no response. As an InfrastructureError, it keeps the batcher from looking for one faulty item. */
export class NoResponseError extends InfrastructureError {
  constructor(readonly refusal: Refusal) {
    super(refusal.detail);
  }
}
