import { accept, type ResponseOf, type RequestOf, type View } from '@floodgate/contracts';
import { Answers, Database, type Transaction } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { OrderStore } from '../../../purchase/order/order.store.js';
import { noSuchSale, SaleStore, type SaleCopy } from '../../../stock/sale/sale.store.js';
import { readRefundBases } from '../refund/refund-basis.js';
import { owedPartOf } from '../refund/start-refund.js';
import { SaleWithdrawalStore, type OrdersWithFate } from './sale-withdrawal.store.js';
import { pageMax } from './withdraw-sale.job.js';

const namedMax = 20;

/** Says what a withdrawal would do, by the conditions and the calculation that the withdrawal uses. It locks nothing. */
@Controller()
export class WithdrawalPreviewController {
  constructor(
    private readonly database: Database,
    private readonly sales: SaleStore,
    private readonly orders: OrderStore,
    private readonly withdrawals: SaleWithdrawalStore,
  ) {}

  @Answers('previewWithdrawal')
  async preview({ actor, path }: RequestOf<'previewWithdrawal'>): Promise<ResponseOf<'previewWithdrawal'>> {
    const sale = await this.sales.find(path.id, actor);
    if (!sale) return noSuchSale();
    return accept(await this.database.transaction((tx) => this.read(tx, sale), { isolation: 'repeatable read' }));
  }

  private async read(tx: Transaction, { saleId, currency }: SaleCopy): Promise<View.Schema<'WithdrawalPreview'>> {
    const groups = await this.withdrawals.fates(tx, saleId, namedMax);
    const having = (fate: OrdersWithFate['fate']): OrdersWithFate =>
      groups.find((group) => group.fate === fate) ?? { fate, count: 0, rids: [], rest: 0, restAtShop: 0 };
    const view = ({ count, rids }: OrdersWithFate, amount: number): View.Schema<'AffectedOrders'> => ({
      count,
      orderIds: rids.slice(0, namedMax),
      refund: { amount, currency },
    });
    const whole = having('refunded');
    const partly = having('partlyRefunded');
    const parts = await this.sumOwedParts(tx, saleId, partly.rids);
    return {
      cancelled: view(having('cancelled'), 0),
      refunded: view(whole, whole.rest),
      partlyRefunded: view(partly, parts.all),
      kept: view(having('kept'), 0),
      refundByShop: { amount: whole.restAtShop + parts.atShop, currency },
    };
  }

  private async sumOwedParts(
    tx: Transaction,
    saleId: string,
    rids: readonly string[],
  ): Promise<{ all: number; atShop: number }> {
    const sums = { all: 0, atShop: 0 };
    for (let first = 0; first < rids.length; first += pageMax) {
      const page = await this.orders.read(tx, saleId, rids.slice(first, first + pageMax));
      for (const basis of await readRefundBases(tx, page)) {
        const amount = owedPartOf(basis)?.amount ?? 0;
        sums.all += amount;
        if (basis.payment?.provider === 'outside') sums.atShop += amount;
      }
    }
    return sums;
  }
}
