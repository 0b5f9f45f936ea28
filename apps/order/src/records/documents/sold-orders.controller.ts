import type { ResponseOf, RequestOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { SoldOrdersStore } from './sold-orders.store.js';

/** Answers the fulfilment service, which has a list of all paid orders and compares it with the orders here. */
@Controller()
export class SoldOrdersController {
  constructor(private readonly orders: SoldOrdersStore) {}

  @Answers('find-paid-orders')
  find(request: RequestOf<'find-paid-orders'>): Promise<ResponseOf<'find-paid-orders'>> {
    return this.orders.find(request);
  }

  @Answers('list-waiting-orders')
  waiting(request: RequestOf<'list-waiting-orders'>): Promise<ResponseOf<'list-waiting-orders'>> {
    return this.orders.waiting(request);
  }

  @Answers('find-failed-refunds')
  failedRefunds(request: RequestOf<'find-failed-refunds'>): Promise<ResponseOf<'find-failed-refunds'>> {
    return this.orders.failedRefunds(request);
  }

  @Answers('find-refunded-orders')
  refunded(request: RequestOf<'find-refunded-orders'>): Promise<ResponseOf<'find-refunded-orders'>> {
    return this.orders.refunded(request);
  }

  @Answers('list-sold-sales')
  sales(request: RequestOf<'list-sold-sales'>): Promise<ResponseOf<'list-sold-sales'>> {
    return this.orders.sales(request);
  }

  @Answers('find-sold-sales')
  findSales(request: RequestOf<'find-sold-sales'>): Promise<ResponseOf<'find-sold-sales'>> {
    return this.orders.findSales(request);
  }

  @Answers('sum-sold-orders')
  sums(request: RequestOf<'sum-sold-orders'>): Promise<ResponseOf<'sum-sold-orders'>> {
    return this.orders.sums(request);
  }

  @Answers('read-sold-orders')
  read(request: RequestOf<'read-sold-orders'>): Promise<ResponseOf<'read-sold-orders'>> {
    return this.orders.read(request);
  }
}
