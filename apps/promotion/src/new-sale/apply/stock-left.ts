import { Injectable } from '@nestjs/common';
import { RequestClient } from '@floodgate/platform';
import type { Sale } from '../../sale/sale.js';
import { canSell } from '../../sale/selling/selling.js';
import { leftBySku } from '../../sale/units/sale-units.js';
import { newSourcesOf, type ApplyRequest, type Snapshot } from './plan.js';

/** Works out how much of a counted stock the sales in a file can still offer. */
@Injectable()
export class StockLeft {
  constructor(private readonly client: RequestClient) {}

  /**
   * The stock by SKU, less what other sales offer or have sold. Sales of the file aren't deducted while their quotas can change.
   * @throws RequestError if the order service does not answer
   */
  async of(request: ApplyRequest, { named, selling, earlier }: Snapshot): Promise<Map<string, number>> {
    const { stock, sales, nowMs } = request;
    const left = new Map(stock?.items.map(({ skuId, units }) => [skuId, units]));
    const declared = new Set(sales.map(({ reference }) => reference));
    const onOffer = stillOnOffer([...selling, ...earlier], newSourcesOf(request, named), nowMs);
    const counted = (sale: Sale) => sale.items.filter(({ skuId }) => left.has(skuId));
    const deduct = (skuId: string, units = 0) => left.set(skuId, left.get(skuId)! - Math.max(0, units));
    for (const sale of selling) {
      const hasOpenQuotas = !sale.isCopied && declared.has(sale.reference ?? '');
      if (hasOpenQuotas || counted(sale).length === 0) continue;
      const unsold = onOffer.has(sale) ? null : await this.unsold(sale);
      for (const { skuId, quota } of counted(sale)) deduct(skuId, quota - (unsold?.get(skuId) ?? 0));
    }
    // What these sessions sold was already gone at the count, but their leftovers were on the shelf.
    for (const sale of earlier) {
      if (!onOffer.has(sale) || counted(sale).length === 0) continue;
      const unsold = await this.unsold(sale);
      for (const { skuId } of counted(sale)) deduct(skuId, unsold.get(skuId));
    }
    return left;
  }

  private async unsold(sale: Sale): Promise<ReadonlyMap<string, number>> {
    const counted = sale.isCopied ? await this.client.request('count-units', { saleId: sale.id }) : null;
    return leftBySku(sale, counted?.items ?? []);
  }
}

/**
 * The sales whose unsold units can still be sold, by themselves or by a session that takes their leftovers.
 * @param newSources the IDs of the sales whose leftovers a new session will take
 */
function stillOnOffer(sales: readonly Sale[], newSources: readonly string[], nowMs: number): Set<Sale> {
  const sourceOf = new Map<string | undefined, string | undefined>(
    sales.map(({ id, leftoversFrom }) => [id, leftoversFrom]),
  );
  const ids = new Set<string | undefined>([
    ...sales.filter((sale) => canSell(sale, nowMs)).map(({ id }) => id),
    ...newSources,
  ]);
  // A set's iterator also visits what is added on the way, so this follows each chain to its start.
  for (const id of ids) ids.add(sourceOf.get(id));
  // A session that was cancelled or never armed keeps its units.
  const passesOn = (sale: Sale): boolean => ids.has(sale.id) && sale.isCopied === true && sale.state !== 'WITHDRAWN';
  return new Set(sales.filter((sale) => canSell(sale, nowMs) || passesOn(sale)));
}
