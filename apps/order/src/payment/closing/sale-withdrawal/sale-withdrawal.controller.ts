import { accept, refuse, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { noSuchSale, SaleStore } from '../../../stock/sale/sale.store.js';
import { SaleWithdrawalStore } from './sale-withdrawal.store.js';

@Controller()
export class SaleWithdrawalController {
  constructor(
    private readonly sales: SaleStore,
    private readonly withdrawals: SaleWithdrawalStore,
  ) {}

  @Answers('get-withdrawal')
  async progress({
    actor,
    saleId,
    withdrawn = false,
  }: RequestOf<'get-withdrawal'>): Promise<ResponseOf<'get-withdrawal'>> {
    const sale = await this.sales.find(saleId, actor);
    if (!sale) return noSuchSale();
    const isKnown = sale.state === 'WITHDRAWN';
    if (!isKnown && !withdrawn) return refuse('INVALID_TRANSITION', 'sale-not-withdrawn', { state: sale.state });
    const progress = await this.withdrawals.progress(saleId);
    return accept({ ...progress, done: isKnown && progress.done });
  }
}
