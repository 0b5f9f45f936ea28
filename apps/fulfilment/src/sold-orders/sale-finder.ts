import { maySeeSale, refuse, type Actor, type Refusal } from '@floodgate/contracts';
import { RequestClient } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { SoldSaleStore } from './sold-sale.store.js';

/** Knows to which merchant a sale belongs. Asks the order service about sales that are new here. */
@Injectable()
export class SaleFinder {
  constructor(
    private readonly sales: SoldSaleStore,
    private readonly client: RequestClient,
  ) {}

  /** Null: there is no such sale, or it was never approved. */
  async find(saleId: string): Promise<{ merchantId: string } | 'purged' | null> {
    const merchantId = await this.sales.merchantOf(saleId);
    if (merchantId !== null) return { merchantId };
    const { sales, purged } = await this.client.request('find-sold-sales', { saleIds: [saleId] });
    return purged.length > 0 ? 'purged' : (sales[0] ?? null);
  }

  /** Why this person gets nothing about the sale. */
  async refusalOf(actor: Actor, saleId: string): Promise<Refusal | null> {
    const sale = await this.find(saleId);
    if (sale === 'purged') return refuse('NOT_FOUND', 'records-deleted');
    return sale && maySeeSale(actor, sale) ? null : refuse('NOT_FOUND', 'sale-not-found');
  }

  /** Adds the sales that are missing in the list. */
  async learn(saleIds: readonly string[]): Promise<void> {
    const missing = await this.sales.missing([...new Set(saleIds)]);
    if (missing.length === 0) return;
    const { sales } = await this.client.request('find-sold-sales', { saleIds: missing });
    await this.sales.add(sales);
  }
}
