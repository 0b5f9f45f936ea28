import { Rate, requestsHandled } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { ordersCounter } from '../../purchase/order/order-metrics.js';

/** Measures the work that an export competes with in this instance. */
@Injectable()
export class OrderLoad {
  private readonly rate = new Rate();

  /** New orders and requests per second since the last call, without those of exports. 0 for the first call after a pause. */
  async perSecond(): Promise<number> {
    const [orders, requests] = await Promise.all([ordersCounter.get(), requestsHandled.get()]);
    const series = [
      ...orders.values.filter(({ labels }) => 'state' in labels && labels.state === 'PENDING'),
      ...requests.values.filter(({ labels }) => 'request' in labels && labels.request !== 'describe-orders'),
    ];
    return this.rate.of(series.reduce((sum, { value }) => sum + value, 0)) ?? 0;
  }
}
