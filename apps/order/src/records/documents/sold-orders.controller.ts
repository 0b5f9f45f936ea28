import type { Answer, RequestOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { SoldOrdersStore } from './sold-orders.store.js';

/** Answers the fulfilment service, which has a list of all paid orders and compares it with the orders here. */
@Controller()
export class SoldOrdersController {
  constructor(private readonly orders: SoldOrdersStore) {}

  @Answers('find-paid-orders')
  find(request: RequestOf<'find-paid-orders'>): Promise<Answer<'find-paid-orders'>> {
    return this.orders.find(request);
  }

  @Answers('list-waiting-orders')
  waiting(request: RequestOf<'list-waiting-orders'>): Promise<Answer<'list-waiting-orders'>> {
    return this.orders.waiting(request);
  }

  @Answers('find-failed-refunds')
  failedRefunds(request: RequestOf<'find-failed-refunds'>): Promise<Answer<'find-failed-refunds'>> {
    return this.orders.failedRefunds(request);
  }

  @Answers('list-sold-sales')
  sales(request: RequestOf<'list-sold-sales'>): Promise<Answer<'list-sold-sales'>> {
    return this.orders.sales(request);
  }

  @Answers('find-sold-sales')
  findSales(request: RequestOf<'find-sold-sales'>): Promise<Answer<'find-sold-sales'>> {
    return this.orders.findSales(request);
  }

  @Answers('sum-sold-orders')
  sums(request: RequestOf<'sum-sold-orders'>): Promise<Answer<'sum-sold-orders'>> {
    return this.orders.sums(request);
  }

  @Answers('read-sold-orders')
  read(request: RequestOf<'read-sold-orders'>): Promise<Answer<'read-sold-orders'>> {
    return this.orders.read(request);
  }
}
