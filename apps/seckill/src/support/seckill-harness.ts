import { setTimeout as wait } from 'node:timers/promises';
import type { Attempt, StockUpdate, LaneLoad, ResponseOf } from '@floodgate/contracts';
import { ConsumeStockUpdates, Publisher, RequestClient } from '@floodgate/platform';
import {
  borrowNamespace,
  eventually,
  MessagingHarness,
  type FallbackListeners,
  type BorrowedNamespace,
} from '@floodgate/platform/testing';
import { Controller, type Type } from '@nestjs/common';
import { AppModule } from '../app.module.js';
import type { Config } from '../config.js';
import { laneLoad, newSaleId } from './lane-fixture.js';
import { FakeOrderRecords, orderFake } from './order-fake.js';

/**
 * `amqp`: the broker's URL that only seckill uses, for example a proxy. `isCluster`: `redis` is one node of a cluster. `beacon`: the random
 * beacon for draws. `http`: listeners of `order` and `seckill`, for the way without the broker.
 */
export interface SeckillUrls {
  redis: string;
  amqp?: string;
  isCluster?: boolean;
  http?: FallbackListeners;
  beacon?: Pick<Config, 'BEACON_URLS' | 'BEACON_CHAIN'>;
}

/** One or more real seckill instances in their own namespace, with a simulated order service. */
export class SeckillHarness {
  readonly stockUpdates: StockUpdate[] = [];
  readonly orderRecords = new FakeOrderRecords();
  private readonly instances: MessagingHarness[] = [];
  private order!: MessagingHarness;

  private constructor(private readonly borrowed: BorrowedNamespace) {}

  static async start(urls: SeckillUrls): Promise<SeckillHarness> {
    const harness = new SeckillHarness(await borrowNamespace());
    harness.order = await MessagingHarness.start({
      controllers: [orderFake(harness.orderRecords), stockUpdateListener(harness.stockUpdates)],
      namespace: harness.namespace,
      service: 'order',
      fallback: urls.http?.options,
    });
    urls.http?.serve('order', harness.order.app);
    await harness.order.ready();
    await harness.run(urls);
    return harness;
  }

  /** Starts another seckill instance. */
  async run(urls: SeckillUrls): Promise<void> {
    const instance = await MessagingHarness.start({
      url: urls.amqp,
      namespace: this.namespace,
      service: `seckill${this.instances.length}`,
      fallback: urls.http?.options,
      imports: [AppModule.with({ REDIS_URL: urls.redis, REDIS_CLUSTER: urls.isCluster ?? false, ...urls.beacon })],
    });
    this.instances.push(instance);
    urls.http?.serve('seckill', instance.app);
    await instance.ready();
  }

  /**
   * Starts a second order process with the same data, which answers slower than the first.
   * @param undecided as in {@link orderFake}
   * @returns a function that stops it
   */
  async joinSlowOrder(undecided: () => number): Promise<() => Promise<void>> {
    const joined = await MessagingHarness.start({
      controllers: [orderFake(this.orderRecords, () => wait(100, undecided()))],
      namespace: this.namespace,
      service: 'order',
    });
    await joined.ready();
    this.orderRecords.instances++;
    return async () => {
      this.orderRecords.instances--;
      await joined.close();
    };
  }

  get namespace(): string {
    return this.borrowed.name;
  }
  /** The connection of the order service. */
  get client(): RequestClient {
    return this.order.client;
  }
  get publisher(): Publisher {
    return this.order.publisher;
  }

  get<T>(token: Type<T>, instance = 0): T {
    return this.instances[instance]!.app.get(token, { strict: false });
  }

  /** Arms a new sale. Resolves when its lanes are loaded. */
  async arm(change: Partial<LaneLoad> = {}, lanes = 1): Promise<string> {
    const saleId = newSaleId();
    const loads = Array.from({ length: lanes }, (_, lane) => laneLoad(saleId, { lane, lanes, ...change }));
    this.orderRecords.lanes.push(...loads.map((load) => ({ ...load, loadedEpoch: 0 })));
    await this.publisher.publish('load-lanes', { reason: 'arm', lanes: loads });
    await eventually(() => {
      if (this.orderRecords.loaded.filter((loaded) => loaded.saleId === saleId).length < lanes)
        throw new Error(`${saleId} is not loaded`);
    });
    return saleId;
  }

  /** Sends attempts to the sale's first lane, as a gateway would. */
  reserve(saleId: string, attempts: Attempt[]): Promise<ResponseOf<'reserve'>> {
    return this.client.request('reserve', { saleId, lane: 0, deadlineAtMs: Date.now() + 60_000, attempts });
  }

  async close(): Promise<void> {
    for (const instance of this.instances) await instance.close();
    await this.order.close();
    await this.borrowed.giveBack();
  }
}

function stockUpdateListener(stockUpdates: StockUpdate[]): Type {
  @Controller()
  class StockUpdateListener {
    @ConsumeStockUpdates()
    add(stockUpdate: StockUpdate): void {
      stockUpdates.push(stockUpdate);
    }
  }
  return StockUpdateListener;
}
