import { accept, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers, Database } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { noSuchSale, SaleStore } from '../../stock/sale/sale.store.js';
import { AttemptTallyStore } from '../report/attempt-tally.store.js';
import { readUnitsLeft } from '../overview/item-units.js';
import { readResult } from './read-result.js';
import { SaleTotals } from './sale-totals.js';

@Controller()
export class ResultController {
  constructor(
    private readonly database: Database,
    private readonly sales: SaleStore,
    private readonly tallies: AttemptTallyStore,
    private readonly totals: SaleTotals,
  ) {}

  @Answers('record-attempts')
  async record(tally: RequestOf<'record-attempts'>): Promise<ResponseOf<'record-attempts'>> {
    await this.tallies.record(tally);
    return accept(null);
  }

  /** Also stores the kept money, so that the list of sales never shows an older sum than this result. */
  @Answers('getSaleResult')
  async result({ actor, path: { id: saleId } }: RequestOf<'getSaleResult'>): Promise<ResponseOf<'getSaleResult'>> {
    const sale = await this.sales.find(saleId, actor);
    if (!sale) return noSuchSale();
    return accept(
      await this.totals.keep(
        saleId,
        (from) => readResult(from, sale),
        ({ money }) => money.kept.amount,
      ),
    );
  }

  @Answers('count-units')
  async countUnits({ saleId }: RequestOf<'count-units'>): Promise<ResponseOf<'count-units'>> {
    return { items: await readUnitsLeft(this.database, saleId) };
  }

  @Answers('listSaleTotals')
  async list({ actor, query: { saleIds } }: RequestOf<'listSaleTotals'>): Promise<ResponseOf<'listSaleTotals'>> {
    return accept({ items: await this.totals.of(actor, saleIds) });
  }
}
