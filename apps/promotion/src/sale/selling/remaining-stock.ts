import { accept, because, saleStateAt, type SaleWarning, type Wave, type Why } from '@floodgate/contracts';
import { RequestClient, unlessSilent } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { platformAccount } from '../../audit-log/audit-log.store.js';
import { withEdits } from '../change/record-edits.js';
import { warningOf } from '../preflight/check-rows.js';
import { idOfItem, type Sale, type SaleItem } from '../sale.js';
import { SaleStore } from '../sale.store.js';
import { hasRunningWaitlist } from './selling.js';

const stillSells = (saleId: string): Why => because('original-still-sells', { saleId });
const isOver = (sale: Sale, nowMs: number): boolean => ['ENDED', 'WITHDRAWN'].includes(saleStateAt(sale, nowMs));

/** Keeps a copy with the remaining stock from selling the same units as its original, and warns about other such copies. */
@Injectable()
export class RemainingStock {
  constructor(
    private readonly sales: SaleStore,
    private readonly client: RequestClient,
  ) {}

  /**
   * Warns if another copy offers the same stock, or if this one would have to wait for its original. Copies don't wait for each other,
   * because a merchant may have split the stock between them.
   */
  async warnings({ id, merchantId, remainingStock, copiedFrom }: Sale, nowMs: number): Promise<SaleWarning[]> {
    if (!remainingStock || !copiedFrom) return [];
    const copies = await this.sales.copiesWithRemainingStock({ id: copiedFrom, merchantId }, nowMs);
    const original = remainingStock.length > 0 ? await this.sales.find(copiedFrom) : null;
    const sells = original && (!isOver(original, nowMs) || hasRunningWaitlist(original, nowMs));
    const reasons = copies
      .filter((copy) => copy.id !== id)
      .map(({ id: saleId, title, opensAt }) => because('stock-in-another-copy', { saleId, title, opensAt }));
    return [...reasons, ...(sells ? [stillSells(copiedFrom)] : [])].map((why) => warningOf('quotas', why));
  }

  /** Stores a version of the copy that has only the units which are still left. Returns why it can't yet, or null. */
  async takeOver(copy: Sale, nowMs: number): Promise<string | null> {
    const original = (await this.sales.find(copy.copiedFrom!))!;
    if (!isOver(original, nowMs)) return stillSells(original.id).detail;
    const response = await unlessSilent(this.client.request('hand-over-stock', { saleId: original.id }));
    if (!response) return `The order service does not say what is left of sale ${original.id}.`;
    if (!response.items) return stillSells(original.id).detail;
    const leftById = new Map(response.items.map(({ itemId, left }) => [itemId, left]));
    const leftNow = new Map(original.items.map((item) => [item.skuId, leftById.get(idOfItem(original, item))]));
    const change = { accountId: platformAccount, action: 'take-over-stock' };
    const changed = await this.sales.change(copy.id, change, (sale) => {
      const leftThen = new Map(sale.remainingStock?.map(({ skuId, left }) => [skuId, left]));
      const items = sale.items.map((item) => withoutSold(item, leftThen.get(item.skuId), leftNow.get(item.skuId)));
      return accept(withEdits(sale, { items, remainingStock: [] }, nowMs));
    });
    return changed.ok ? null : changed.detail;
  }
}

/** Units that the merchant has added to the copy are hers to sell, and those that she has taken off are not deducted twice. */
export function withoutSold(item: SaleItem, leftThen = 0, leftNow = Infinity): SaleItem {
  const sold = Math.min(item.quota, leftThen) - leftNow;
  if (sold <= 0) return item;
  const quota = item.quota - sold;
  return { ...item, quota, waves: item.waves && firstUnitsOf(item.waves, quota) };
}

function firstUnitsOf(waves: readonly Wave[], quota: number): Wave[] | undefined {
  const kept: Wave[] = [];
  let rest = quota;
  for (const wave of waves) {
    if (rest > 0) kept.push({ ...wave, units: Math.min(rest, wave.units) });
    rest -= wave.units;
  }
  return kept.length > 0 ? kept : undefined;
}
