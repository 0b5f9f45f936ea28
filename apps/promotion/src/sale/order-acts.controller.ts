import { accept, maySeeSale, refuse, saleOfReservation, type RequestOf, type ResponseOf } from '@floodgate/contracts';
import { Answers, Database } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { readOrderActs } from '../audit-log/order-acts.js';
import { SaleStore } from './sale.store.js';

/** Completes an order's timeline from the audit log, for everyone who may see the order's sale. */
@Controller()
export class OrderActsController {
  constructor(
    private readonly database: Database,
    private readonly sales: SaleStore,
  ) {}

  @Answers('listOrderActs')
  async list({ actor, path }: RequestOf<'listOrderActs'>): Promise<ResponseOf<'listOrderActs'>> {
    const saleId = saleOfReservation(path.id);
    const sale = saleId === null ? null : await this.sales.find(saleId);
    if (!sale || !maySeeSale(actor, sale)) return refuse('NOT_FOUND', 'order-not-found');
    return accept({ items: await readOrderActs(this.database, path.id) });
  }
}
