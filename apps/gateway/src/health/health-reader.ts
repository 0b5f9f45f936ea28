import { isRaffle, type SwitchName } from '@floodgate/contracts';
import { measured, QueueInspector, Rate, RequestClient, type Replies } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { BuyerRequests } from '../http/buyer-requests.js';
import { requestsCounter } from '../limits/in-flight.js';
import { secondsToNextSale } from '../sale-cache/opening-times.js';
import { publicState } from '../sale-cache/sale-window.js';
import { Sales } from '../sale-cache/sales.js';
import { Switches } from '../switches/switches.js';
import { stepOfSwitch } from './failed-probes.js';
import { mainQueues, type OpenSale, type Readings, type Service, type ServiceReplies } from './readings.js';
import type { ExpectedInstances } from './server-faults.js';

const lookWithinMs = 1_000;
/** Early enough to fix a payment provider before its buyers arrive. */
const sellingFromSeconds = 900;

/** Collects one set of readings: from this gateway's memory, from RabbitMQ, and from every instance of the other services. */
@Injectable()
export class HealthReader {
  private readonly requests = new Rate();
  private readonly readySinceMs = new Map<Service, number>();

  constructor(
    private readonly client: RequestClient,
    private readonly inspector: QueueInspector,
    private readonly sales: Sales,
    private readonly switches: Switches,
    private readonly buyerRequests: BuyerRequests,
  ) {}

  /** Takes up to four seconds if something doesn't respond. */
  async read(expected: ExpectedInstances): Promise<Readings> {
    const { client } = this;
    // Before our own requests add to it. Those that go over HTTP aren't counted.
    const backlog = client.fallback.transport === 'http' ? null : client.backlog;
    const sales = [...this.sales.catalogue.all()];
    const isSelling = secondsToNextSale(sales, this.sales.clock.nowOrLocalMs()) <= sellingFromSeconds;
    const [promotion, seckill, order, fulfilment, notification] = await Promise.all([
      this.ask('promotion', expected, (count) => client.requestEach('read-promotion-health', {}, count)),
      this.ask('seckill', expected, (count) => client.requestEach('read-seckill-health', {}, count)),
      this.ask('order', expected, (count) => client.requestEach('read-order-health', { isSelling }, count)),
      this.ask('fulfilment', expected, (count) => client.requestEach('read-fulfilment-health', {}, count)),
      this.ask('notification', expected, (count) => client.requestEach('read-notification-health', {}, count)),
    ]);
    const gateway = {
      brokerFault: client.brokerFault,
      hasFallback: client.fallback.isOn,
      requestsPerSecond: await this.requests.ofCounter(requestsCounter),
      backlog,
      requests: this.buyerRequests.read(),
      switchedOff: (Object.keys(stepOfSwitch) as SwitchName[]).filter((name) => this.switches.values[name] === false),
      isSelling,
      openSales: this.openSales(),
    };
    return { atMs: Date.now(), gateway, promotion, seckill, order, fulfilment, notification };
  }

  /** Call it after a pause, during which a queue may have emptied unseen. */
  forget(): void {
    this.readySinceMs.clear();
  }

  private async ask<Reading>(
    service: Service,
    expected: ExpectedInstances,
    request: (instances: number) => Promise<Replies<Reading>>,
  ): Promise<ServiceReplies<Reading>> {
    const look = await measured(this.inspector.look(mainQueues[service]), lookWithinMs);
    if (!look?.ready) this.readySinceMs.delete(service);
    else if (!this.readySinceMs.has(service)) this.readySinceMs.set(service, performance.now());
    const replies = await request(Math.max(1, look?.consumers ?? 0, expected[service] ?? 0));
    const readySeconds = (performance.now() - (this.readySinceMs.get(service) ?? performance.now())) / 1_000;
    return { ...replies, queue: look && { ...look, readySeconds } };
  }

  private openSales(): OpenSale[] {
    const { catalogue, saleCache, clock } = this.sales;
    const nowMs = clock.nowOrLocalMs();
    return [...catalogue.all()].flatMap((sale) => {
      if (sale.archived) return [];
      const lanes = saleCache.lanesOf(sale.saleId);
      const state = publicState(sale, lanes, nowMs);
      if (state === 'APPROVED' && nowMs >= sale.opensAtMs)
        return { saleId: sale.saleId, isArmed: false, isLoaded: false, undecidedSeconds: 0 };
      // A raffle places its orders without Redis.
      if (state !== 'OPEN' || isRaffle(sale)) return [];
      const undecidedMs = Math.max(0, ...lanes.map(({ undecidedSinceMs }) => nowMs - (undecidedSinceMs ?? nowMs)));
      const isLoaded = lanes.length >= sale.lanes && lanes.every(({ selling }) => selling);
      return { saleId: sale.saleId, isArmed: true, isLoaded, undecidedSeconds: undecidedMs / 1_000 };
    });
  }
}
