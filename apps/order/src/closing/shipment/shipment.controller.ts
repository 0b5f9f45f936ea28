import { saleOfReservation, type Answer, type Ask } from '@floodgate/contracts';
import { Answers, Database } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { publicState } from '../../purchase/order/order.transitions.js';
import { SaleStore } from '../../sale/sale.store.js';
import { ShipmentStore } from './shipment.store.js';

/** Hears from fulfilment which orders are shipped, and refuses those whose money goes back. */
@Controller()
export class ShipmentController {
  constructor(
    private readonly database: Database,
    private readonly sales: SaleStore,
    private readonly shipments: ShipmentStore,
  ) {}

  @Answers('note-shipments')
  async note({ rids, isShipped }: Ask<'note-shipments'>): Promise<Answer<'note-shipments'>> {
    const refused: Answer<'note-shipments'>['refused'] = [];
    for (const [saleId, ofSale] of Map.groupBy(rids, (rid) => saleOfReservation(rid) ?? ''))
      await this.database.transaction(async (tx) => {
        if (!isShipped) return this.shipments.remove(tx, saleId, ofSale);
        const { orders, shipped } = await this.shipments.lock(tx, saleId, ofSale);
        const isWithdrawn = (await this.sales.read(tx, saleId))?.state === 'WITHDRAWN';
        const states = new Map(
          orders.map(({ rid, state, payBy }) => [rid, { state, shown: publicState(state, payBy) }]),
        );
        const faults = ofSale.flatMap((rid): typeof refused => {
          const { state, shown } = states.get(rid) ?? {};
          if (shipped.has(rid)) return [];
          if (state !== 'PAID' && state !== 'FULFILLED')
            return [{ rid, state: state === 'REFUNDING' ? state : (shown ?? null) }];
          return isWithdrawn ? [{ rid, state: 'WITHDRAWN' }] : [];
        });
        const unable = new Set(faults.map(({ rid }) => rid));
        const able = ofSale.filter((rid) => !unable.has(rid));
        await this.shipments.add(tx, saleId, able);
        refused.push(...faults);
      });
    return { refused };
  }
}
