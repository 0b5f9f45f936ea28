import type { RequestOf, ResponseOf } from '@floodgate/contracts';
import { Answers, Database } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { SaleStore } from '../../stock/sale/sale.store.js';
import { readUnitsLeft } from '../overview/item-units.js';
import { SellingEnd } from './selling-end.js';

/** Lets a copy with the remaining stock take over from its original. */
@Controller()
export class HandOverStockController {
  constructor(
    private readonly database: Database,
    private readonly sales: SaleStore,
    private readonly selling: SellingEnd,
  ) {}

  @Answers('hand-over-stock')
  async handOver({ saleId }: RequestOf<'hand-over-stock'>): Promise<ResponseOf<'hand-over-stock'>> {
    const sale = await this.sales.find(saleId);
    if (sale && !(await this.selling.handOver(sale))) return { items: null };
    return { items: await readUnitsLeft(this.database, saleId) };
  }
}
