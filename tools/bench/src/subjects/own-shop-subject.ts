import { shopKeyOf } from '@floodgate/scenario/make-sale.js';
import type { Roots } from '../process-cpu.js';
import type { FloodgateSubject } from './floodgate-subject.js';
import { addressOf, buyersMax, type Offering, type Subject } from './subject.js';

/** The same platform, but a shop's server places its customers' orders. */
export class OwnShopSubject implements Subject {
  readonly name = 'own-shop';
  private key: string | undefined;

  constructor(private readonly floodgate: FloodgateSubject) {}

  get roots(): Roots {
    return this.floodgate.roots;
  }

  offer(units: number): Promise<Offering> {
    const { host } = this.floodgate.origin;
    return this.floodgate.offerTo(units, { type: 'first-come', payment: 'shop' }, async (_stage, sale) => {
      this.key ??= await shopKeyOf(sale);
      const headers = `host: ${host}\r\nauthorization: Bearer ${this.key}\r\ncontent-type: application/json`;
      const items = [{ skuId: sale.items[0]!.skuId, quantity: 1 }];
      const bodies = Array.from({ length: buyersMax }, (_, nth) =>
        JSON.stringify({ saleId: sale.id, customer: { id: `bench-${nth}`, ip: addressOf(nth) }, items }),
      );
      return (nth) => {
        const body = bodies[nth % buyersMax]!;
        return `PUT /v1/admin/shop-orders/${sale.id}-${nth} HTTP/1.1\r\n${headers}\r\ncontent-length: ${body.length}\r\n\r\n${body}`;
      };
    });
  }
}
