import { setTimeout as wait } from 'node:timers/promises';
import { Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import type { StockUpdate } from '@floodgate/contracts';
import { Shutdown } from '@floodgate/platform';
import { QueueSnapshots } from './queue-snapshots.js';
import { repeat } from '../repeat.js';
import { Services, isRefusal } from '../services.js';
import { SaleCache } from './sale-cache.js';
import { SaleCatalogue } from './sale-catalogue.js';

const retryMs = 500;
/**
 * Time between two listings of the sales. Events report changes at once; a listing finds changes whose events were
 * lost.
 */
const listingMs = 10_000;
/** Seckill broadcasts each second. After this time without a broadcast, the gateway asks for the sale cache instead. */
const silentMs = 1_500;
const pollMs = 500;

/** Keeps sale cache and catalogue complete: requests everything at the start, and again after missed messages. */
@Injectable()
export class SaleCacheRefresher implements OnApplicationBootstrap {
  private requesting: Promise<void> | null = null;
  private readonly refreshing = new Map<string, Promise<boolean>>();
  private hasListedQueues = false;
  private stopped = false;

  constructor(
    private readonly services: Services,
    private readonly saleCache: SaleCache,
    private readonly catalogue: SaleCatalogue,
    private readonly shutdown: Shutdown,
    private readonly snapshots: QueueSnapshots,
  ) {}

  onApplicationBootstrap(): void {
    this.shutdown.onDrain('board', () => {
      this.stopped = true;
    });
    void this.closeGap();
    repeat(this.shutdown, 'listing', () => this.list());
    repeat(this.shutdown, 'silent board', () => this.refreshIfSilent());
    repeat(this.shutdown, 'queues', () => this.listQueues());
  }

  /** Applies a broadcast of queues, and requests all of them if it has missed one. */
  followQueues(message: StockUpdate): void {
    if (!this.snapshots.follow(message)) this.hasListedQueues = false;
  }

  /** Requests the whole stock update, one request at a time, until no broadcast is missing. */
  closeGap(): Promise<void> {
    this.requesting ??= this.fetchUntilComplete().finally(() => {
      this.requesting = null;
    });
    return this.requesting;
  }

  /**
   * Requests the lanes of one sale, for a read that needs newer data than the last broadcast. Concurrent reads share
   * one request, to keep the load on seckill low.
   * @returns whether seckill answered
   */
  refreshSale(saleId: string): Promise<boolean> {
    const requested =
      this.refreshing.get(saleId) ??
      this.fetchSale(saleId).finally(() => {
        this.refreshing.delete(saleId);
      });
    this.refreshing.set(saleId, requested);
    return requested;
  }

  private async fetchSale(saleId: string): Promise<boolean> {
    const response = await this.services.request(
      'get-board',
      { saleIds: [saleId], known: this.saleCache.known(saleId) },
      800,
    );
    if (isRefusal(response) || !hasClock(response)) return false;
    this.saleCache.applyWhole(response, null);
    return true;
  }

  private async fetchUntilComplete(): Promise<void> {
    while (this.saleCache.hasGap && !this.stopped) {
      if (!(await this.fetchAll())) await wait(retryMs, null, { ref: false });
    }
  }

  /** Only the broker carries broadcasts. Without it, sale cache, clock and waiting lines come from requests. */
  private get mustPoll(): boolean {
    return performance.now() - this.saleCache.heardAtMs > silentMs && this.services.hasFallback;
  }

  private async refreshIfSilent(): Promise<{ pauseMs: number }> {
    if (this.mustPoll && !this.requesting) await this.fetchAll();
    return { pauseMs: pollMs };
  }

  /** The gateway sells without waiting for this: Redis enforces a queue, whether or not the gateway knows of it. */
  private async listQueues(): Promise<{ pauseMs: number }> {
    if (this.mustPoll || !this.hasListedQueues) {
      // Set first, so that a gap during the request leads to another one.
      this.hasListedQueues = true;
      const response = await this.services.request('list-sale-queues', {});
      if (isRefusal(response)) this.hasListedQueues = false;
      else this.snapshots.applyRunning(response.lines, Date.now());
    }
    return { pauseMs: pollMs };
  }

  /** @returns whether seckill answered */
  private async fetchAll(): Promise<boolean> {
    const gaps = this.saleCache.gapCount;
    const response = await this.services.request('get-board', { saleIds: null, known: this.saleCache.known() });
    if (isRefusal(response) || !hasClock(response)) return false;
    this.saleCache.applyWhole(response, gaps);
    return true;
  }

  private async list(): Promise<{ pauseMs: number }> {
    const listed = await this.catalogue.refresh();
    this.catalogue.forgetPast();
    this.saleCache.forgetOld();
    this.snapshots.forgetOld(Date.now());
    return { pauseMs: listed ? listingMs : retryMs };
  }
}

/** Before seckill has reached Redis, it sends time 0 and an empty sale cache. */
const hasClock = ({ atMs }: { atMs: number }): boolean => atMs > 0;
