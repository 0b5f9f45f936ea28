import { Injectable } from '@nestjs/common';
import { RequestClient } from '@floodgate/platform';
import type { Sale } from '../../sale/sale.js';
import { canSell } from '../../sale/selling/selling.js';
import { leftBySku } from '../../sale/units/sale-units.js';
import type { ApplyRequest, Snapshot } from './plan.js';

/** Works out how much of a counted stock the sales in a file can still offer. */
@Injectable()
export class StockLeft {
  constructor(private readonly client: RequestClient) {}

  /**
   * The stock by SKU, less what other sales offer or have sold. Sales of the file aren't deducted while their quotas can change.
   * @throws RequestError if the order service does not answer
   */
  async of({ stock, sales, nowMs }: ApplyRequest, { named, selling }: Snapshot): Promise<Map<string, number>> {
    const left = new Map(stock?.items.map(({ skuId, units }) => [skuId, units]));
    const declared = new Set(sales.map(({ reference }) => reference));
    const newSources = sales.flatMap(({ reference, leftoversFrom = '', terms }) =>
      named.has(reference) ? [] : (named.get(leftoversFrom)?.id ?? terms['leftoversFrom']),
    );
    const onOffer = stillOnOffer(selling, newSources, nowMs);
    for (const sale of selling) {
      const hasOpenQuotas = !sale.isCopied && declared.has(sale.reference ?? '');
      const items = sale.items.filter(({ skuId }) => left.has(skuId));
      if (hasOpenQuotas || items.length === 0) continue;
      const unsold = onOffer.has(sale.id) ? null : await this.unsold(sale);
      for (const { skuId, quota } of items)
        left.set(skuId, left.get(skuId)! - Math.max(0, quota - (unsold?.get(skuId) ?? 0)));
    }
    return left;
  }

  private async unsold(sale: Sale): Promise<ReadonlyMap<string, number>> {
    const counted = sale.isCopied ? await this.client.request('count-units', { saleId: sale.id }) : null;
    return leftBySku(sale, counted?.items ?? []);
  }
}

/**
 * The IDs of the sales whose unsold units can still be sold, by themselves or by a session that takes their leftovers.
 * @param newSources the IDs of the sales whose leftovers a new session will take
 */
function stillOnOffer(sales: readonly Sale[], newSources: readonly unknown[], nowMs: number): Set<unknown> {
  const sourceOf = new Map<unknown, unknown>(sales.map(({ id, leftoversFrom }) => [id, leftoversFrom]));
  const ids = new Set([...sales.filter((sale) => canSell(sale, nowMs)).map(({ id }) => id), ...newSources]);
  // A set's iterator also visits what is added on the way, so this follows each chain to its start.
  for (const id of ids) ids.add(sourceOf.get(id));
  return ids;
}
