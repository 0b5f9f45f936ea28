import {
  accept,
  hasRight,
  merchantOf,
  refuse,
  saleStateAt,
  seesAllSales,
  vouchersComparedMax,
  type ResponseOf,
  type RequestOf,
  type View,
} from '@floodgate/contracts';
import { Answers, RequestClient } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { notFound } from '../draft/edit-sale.js';
import { idOfItem, type Sale } from '../sale.js';
import { SaleStore } from '../sale.store.js';
import { maySee } from '../sale-transitions.js';
import { hasRunningWaitlist } from '../selling/selling.js';

const salesMax = 100;

/** Finds the sales that can't sell all of their vouchers, because codes are missing. */
@Controller()
export class CodeShortageController {
  constructor(
    private readonly sales: SaleStore,
    private readonly client: RequestClient,
  ) {}

  /** Refuses with `NOT_FOUND` if the actor may not see the sale that the request names. */
  @Answers('listCodeShortages')
  async list({ actor, nowMs, query }: RequestOf<'listCodeShortages'>): Promise<ResponseOf<'listCodeShortages'>> {
    const { saleId = null } = query;
    if (!hasRight(actor, 'see')) return refuse('FORBIDDEN', 'sale-list-needs-staff');
    if (saleId === null) {
      const merchantId = seesAllSales(actor) ? null : merchantOf(actor);
      return accept({ items: await this.shortOf(await this.sales.withVouchers(merchantId, nowMs, salesMax)) });
    }
    const sale = await this.sales.find(saleId);
    if (!sale || !maySee(sale, actor)) return notFound();
    const isOver = ['ENDED', 'WITHDRAWN'].includes(saleStateAt(sale, nowMs)) && !hasRunningWaitlist(sale, nowMs);
    return accept({ items: isOver ? [] : await this.shortOf([sale]) });
  }

  private async shortOf(sales: readonly Sale[]): Promise<View.Schema<'CodeShortage'>[]> {
    const vouchers = sales.flatMap(vouchersOf).slice(0, vouchersComparedMax);
    if (vouchers.length === 0) return [];
    const found = await this.client.request('find-short-vouchers', { vouchers });
    const short = new Map(found.items.map((item) => [item.itemId, item]));
    return sales.flatMap((sale) => {
      const items = vouchersOf(sale).flatMap(({ itemId }) => short.get(itemId) ?? []);
      const missing = items.reduce((sum, { units, codes }) => sum + units - codes, 0);
      return missing > 0 ? [{ saleId: sale.id, title: sale.title, merchantId: sale.merchantId, missing, items }] : [];
    });
  }
}

const vouchersOf = (sale: Sale): RequestOf<'find-short-vouchers'>['vouchers'] =>
  sale.items
    .filter(({ kind }) => kind === 'voucher')
    .map((item) => ({ saleId: sale.id, itemId: idOfItem(sale, item), quota: item.quota }));
