import { accept, type RequestOf, type ResponseOf } from '@floodgate/contracts';
import { Answers, isoTime } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { idOfItem } from '../sale.js';
import { SaleStore } from '../sale.store.js';
import { canSell } from '../selling/selling.js';
import { OtherSalesStore } from './other-sales.store.js';

/** A recall concerns the product, so whoever pulls it from one sale must learn where else it is offered. */
@Controller()
export class OtherSalesController {
  constructor(
    private readonly others: OtherSalesStore,
    private readonly sales: SaleStore,
  ) {}

  /** The order service has checked that the caller may pull these items. */
  @Answers('find-other-sales')
  async find({ saleId, itemIds, nowMs }: RequestOf<'find-other-sales'>): Promise<ResponseOf<'find-other-sales'>> {
    const sale = await this.sales.find(saleId);
    if (!sale) return accept([]);
    const skuIds = sale.items.filter((item) => itemIds.includes(idOfItem(sale, item))).map(({ skuId }) => skuId);
    const others = [];
    for (const id of await this.others.offering(sale, skuIds, nowMs)) {
      const other = await this.sales.find(id);
      if (!other || !canSell(other, nowMs)) continue;
      const items = other.items.filter(({ skuId, pulled }) => !pulled && skuIds.includes(skuId));
      const facts = { title: other.title, opensAt: isoTime(other.opensAtMs), isArmed: other.state !== 'APPROVED' };
      others.push({ id, ...facts, itemIds: items.map((item) => idOfItem(other, item)) });
    }
    return accept(others);
  }
}
