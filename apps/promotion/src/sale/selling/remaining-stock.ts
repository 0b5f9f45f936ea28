import { because, saleStateAt, type SaleWarning, type Why } from '@floodgate/contracts';
import { Database, RequestClient, unlessSilent } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { InjectRepository } from '@nestjs/typeorm';
import { platformAccount } from '../../audit-log/audit-log.store.js';
import { withEdits } from '../change/record-edits.js';
import { warningOf } from '../preflight/check-rows.js';
import { SaleEntity } from '../sale.entity.js';
import type { Sale } from '../sale.js';
import { lockSale, type SaleRepository } from '../sale-rows.js';
import { SaleStore } from '../sale.store.js';
import { leftBySku } from '../units/sale-units.js';
import {
  allHolders,
  freeUnits,
  leftOfSource,
  withoutSold,
  type StockHolders,
  type UnitsBySku,
} from '../units/shared-stock.js';
import { StockHoldersStore } from '../units/stock-holders.store.js';
import { hasRunningWaitlist } from './selling.js';

const stillSells = ({ id }: Sale): Why => because('original-still-sells', { saleId: id });
const nothingLeft = 'Nothing is left of the stock that this sale shares with its original.';

/** A draft that is copied is only a template, so nobody waits for it. */
const isIdle = (sale: Sale, nowMs: number): boolean =>
  ['DRAFT', 'REJECTED', 'ENDED', 'WITHDRAWN'].includes(saleStateAt(sale, nowMs));
const unitsOf = ({ items }: Pick<Sale, 'items'>): number => items.reduce((sum, { quota }) => sum + quota, 0);

/** Gives a copy with the remaining stock only units that neither its original nor another copy can sell. */
@Injectable()
export class RemainingStock {
  constructor(
    private readonly database: Database,
    @InjectRepository(SaleEntity) private readonly rows: SaleRepository,
    private readonly sales: SaleStore,
    private readonly holders: StockHoldersStore,
    private readonly client: RequestClient,
  ) {}

  /** Tells the merchant that the copy may have to wait for another sale. */
  async warnings({ stockOf, remainingStock }: Sale, nowMs: number): Promise<SaleWarning[]> {
    if (!stockOf || !remainingStock?.length) return [];
    const holders = allHolders(await this.holders.find(stockOf));
    const selling = holders.find((sale) => !isIdle(sale, nowMs) || hasRunningWaitlist(sale, nowMs));
    return selling ? [warningOf('quotas', stillSells(selling))] : [];
  }

  /** Why a sale can't be armed whose stock went to a copy while it was still a draft. Null for every other sale. */
  async givenAway({ id, stockOf, isCopied }: Sale): Promise<string | null> {
    if (stockOf || isCopied) return null;
    const [taker] = (await this.holders.find(id)).takers;
    return taker
      ? `This sale's stock has gone to its copy ${taker.id}. Duplicate that sale to sell what is left.`
      : null;
  }

  /** Stores a version of the copy that has only units which are still free. Returns why it can't yet, or null. */
  async takeOver({ id, version, stockOf }: Sale, nowMs: number): Promise<string | null> {
    // This asks the order service, so it comes before the lock. A copy that takes units in between has returned none.
    const returned = new Map<string, UnitsBySku>();
    for (const holder of allHolders(await this.holders.find(stockOf!)).filter((sale) => isIdle(sale, nowMs))) {
      const isCounted = holder.isCopied && holder.purgedAtMs === undefined;
      const request = { saleId: holder.id };
      const counted = isCounted ? await unlessSilent(this.client.request('hand-over-stock', request)) : { items: [] };
      if (!counted) return `The order service does not say what is left of sale ${holder.id}.`;
      if (counted.items) returned.set(holder.id, leftBySku(holder, counted.items));
    }
    return this.database.transaction(async (tx) => {
      const holders = await this.holders.lock(tx, stockOf!);
      const copy = await lockSale(tx.with(this.rows), id);
      if (copy?.version !== version) return null;
      const share = shareOf(copy, holders, returned);
      if (typeof share === 'string') return share;
      const change = { accountId: platformAccount, action: 'take-over-stock' };
      await this.sales.write(tx, copy, change, withEdits(copy, { ...share, remainingStock: [] }, nowMs));
      return null;
    });
  }
}

/**
 * What the copy takes, or why it waits. If it can't have all of its units, it waits for a sale that closes before it opens, but opens
 * beside one that runs for longer.
 */
function shareOf(
  copy: Sale,
  holders: StockHolders,
  returned: ReadonlyMap<string, UnitsBySku>,
): Pick<Sale, 'items' | 'takenStock'> | string {
  const leftThen = new Map(copy.remainingStock?.map(({ skuId, left }) => [skuId, left]));
  const free = freeUnits(holders, returned, leftThen);
  const items = copy.items.map((item) => withoutSold(item, leftThen.get(item.skuId), free.get(item.skuId)));
  const ofSource = leftOfSource(holders, returned, leftThen);
  const takenStock = items.map(({ skuId, quota }) => ({
    skuId,
    units: Math.min(quota, free.get(skuId) ?? 0),
    sourceLeft: ofSource.get(skuId) ?? 0,
  }));
  const isEmpty = unitsOf({ items }) === 0;
  const awaited = allHolders(holders).find(
    (sale) => !returned.has(sale.id) && (isEmpty || sale === holders.source || sale.closesAtMs <= copy.opensAtMs),
  );
  if (awaited && unitsOf({ items }) < unitsOf(copy)) return stillSells(awaited).detail;
  return isEmpty ? nothingLeft : { items, takenStock };
}
