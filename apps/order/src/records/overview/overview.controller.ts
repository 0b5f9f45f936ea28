import { accept, may, merchantOf, refuse, type RequestOf, type ResponseOf } from '@floodgate/contracts';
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

  @Answers('listLapsingWins')
  async listLapsing({ actor }: RequestOf<'listLapsingWins'>): Promise<ResponseOf<'listLapsingWins'>> {
    const items = [];
    for (const saleId of await this.overviews.withExpiredWins(merchantOf(actor))) {
      const sale = await this.sales.find(saleId);
      const lapsingWins = sale && (await this.overviews.of(sale)).lapsingWins;
      if (lapsingWins) items.push({ saleId, title: sale.title, lapsingWins });
    }
    return accept({ items });
  }
}
