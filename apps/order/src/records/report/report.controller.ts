import { accept, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { noSuchSale, SaleStore } from '../../stock/sale/sale.store.js';
import { Standby } from '../standby/standby.js';
import { ReportStore } from './report.store.js';

@Controller()
export class ReportController {
  constructor(
    private readonly sales: SaleStore,
    private readonly reports: ReportStore,
    private readonly standby: Standby,
  ) {}

  @Answers('get-sale-report')
  async report({ actor, saleId }: RequestOf<'get-sale-report'>): Promise<ResponseOf<'get-sale-report'>> {
    const sale = await this.sales.find(saleId, actor);
    if (!sale) return noSuchSale();
    return accept(await this.standby.read((from) => new ReportStore(from).read(saleId, sale.currency)));
  }

  @Answers('count-orders')
  async count({ saleId }: RequestOf<'count-orders'>): Promise<ResponseOf<'count-orders'>> {
    return accept(await this.reports.counts(saleId));
  }
}
