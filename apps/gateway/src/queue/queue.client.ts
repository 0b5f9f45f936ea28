import { Injectable } from '@nestjs/common';
import {
  queueBatchMax,
  readsMax,
  refuse,
  type Outcome,
  type QueueEntryWithOrder,
  type Refusal,
  type RequestOf,
  type SaleDocument,
} from '@floodgate/contracts';
import { Batchers } from '@floodgate/platform';
import { QueueSnapshots } from '../sale-cache/queue-snapshots.js';
import { isRefusal, Services } from '../services.js';

type EntryRequest = RequestOf<'put-queue-entries'>['entries'][number];
type Result = Outcome<QueueEntryWithOrder>;

/** A lone request is sent at once. Batches are spaced out only in a rush, because most of their cost is fixed. */
const batching = { batchesInFlightMax: 2, gathers: true } as const;
/** Bounds what one sale can occupy in the gateway while the order service is slow. */
const waitingMax = 4_000;
/** In a larger crowd, CPU time matters more than a fraction of a second per request. */
const crowdedPages = 1_500;

/** Stores and reads queue entries in the order service, in batches per sale. */
@Injectable()
export class QueueClient {
  private readonly puts = new Batchers<[saleId: string, saleVersion: number], EntryRequest, Result>(
    async ([saleId, saleVersion], entries) =>
      resultsOf(entries, await this.services.request('put-queue-entries', { saleId, saleVersion, entries })),
    // Every batch takes the queue's lock twice, once to store its entries and once for a round, so only a full one leaves early.
    { ...batching, sizeMax: queueBatchMax, rushPaceMs: () => (this.isCrowded ? 300 : 100) },
  );
  private readonly reads = new Batchers<[saleId: string], string, Result>(
    async ([saleId], accountIds) =>
      resultsOf(accountIds, await this.services.request('get-queue-entries', { saleId, accountIds })),
    { ...batching, sizeMax: readsMax, rushPaceMs: () => (this.isCrowded ? 200 : 25) },
  );

  constructor(
    private readonly services: Services,
    private readonly snapshots: QueueSnapshots,
  ) {}

  private get isCrowded(): boolean {
    return this.snapshots.openPages > crowdedPages;
  }

  put({ saleId, version }: SaleDocument, entry: EntryRequest): Promise<Result> {
    if (this.puts.waitingCount([saleId, version]) >= waitingMax) return overloaded();
    return this.puts.request([saleId, version], entry);
  }

  get(saleId: string, accountId: string): Promise<Result> {
    if (this.reads.waitingCount([saleId]) >= waitingMax) return overloaded();
    return this.reads.request([saleId], accountId);
  }
}

const overloaded = (): Promise<Refusal> => Promise.resolve(refuse('OVERLOADED', 'too-many-requests'));

const resultsOf = (batch: readonly unknown[], response: { all: Result[] } | Refusal): Result[] =>
  isRefusal(response) ? batch.map(() => response) : response.all;
