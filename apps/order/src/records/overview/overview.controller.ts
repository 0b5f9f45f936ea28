import { accept, may, refuse, type RequestOf, type ResponseOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { QueueSales } from '../../queue/state/queue-sales.js';
import { SaleOverviews } from './sale-overviews.js';

@Controller()
export class OverviewController {
  constructor(
    private readonly sales: QueueSales,
    private readonly overviews: SaleOverviews,
  ) {}

  @Answers('getSaleOverview')
  async get({ actor, path }: RequestOf<'getSaleOverview'>): Promise<ResponseOf<'getSaleOverview'>> {
    const sale = await this.sales.find(path.id);
    if (!sale || !may(actor, 'see', sale)) return refuse('NOT_FOUND', 'approved-sale-not-found');
    return accept(await this.overviews.of(sale));
  }
}
