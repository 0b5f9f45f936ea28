import { parcelsOfOrder, type OrderView } from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import { isRefusal, Services } from '../services.js';

const timeoutMs = 1_000;

/** Adds the parcels to the orders that buyers see. Without the fulfilment service, the orders are shown without them. */
@Injectable()
export class Parcels {
  constructor(private readonly services: Services) {}

  async addTo(orders: readonly OrderView[]): Promise<OrderView[]> {
    const rids = orders.filter(({ state }) => state === 'PAID' || state === 'FULFILLED').map(({ id }) => id);
    if (rids.length === 0) return [...orders];
    const response = await this.services.request('get-parcels', { rids }, timeoutMs);
    if (isRefusal(response)) return [...orders];
    return orders.map((order) => ({ ...order, ...parcelsOfOrder(response.parcels[order.id]) }));
  }
}
