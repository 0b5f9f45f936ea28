import { accept, refuse, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { notFound } from '../draft/edit-sale.js';
import { SaleStore } from '../sale.store.js';
import { maySee } from '../sale-transitions.js';
import { SaleUnits } from './sale-units.js';

@Controller()
export class SaleUnitsController {
  constructor(
    private readonly sales: SaleStore,
    private readonly units: SaleUnits,
  ) {}

  @Answers('getSaleUnits')
  async get({ actor, path }: RequestOf<'getSaleUnits'>): Promise<ResponseOf<'getSaleUnits'>> {
    const sale = await this.sales.find(path.id);
    if (!sale || !maySee(sale, actor)) return notFound();
    const items = await this.units.of(sale);
    return items ? accept({ items }) : refuse('NOT_FOUND', 'units-purged');
  }
}
