import { accept, because, fieldError, refuse, type Outcome, type View, type Why } from '@floodgate/contracts';
import { BusyError, Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { AdminActs } from '../../common/admin-acts.js';
import type { SaleCopy } from '../sale/sale.store.js';
import { Warehouse, type SkuUnits } from '../warehouse/warehouse.js';
import { spareUnitsOf, StockPositionStore, unknownMerchant, type StockPosition } from './stock-position.store.js';

/** Thrown if sales would set aside more units than there are. */
export class StockShortError extends Error {
  override name = 'StockShortError';
  readonly why: Why;

  constructor(readonly short: readonly { skuId: string; missing: number }[]) {
    const items = short.slice(0, 5).map(({ skuId, missing }) => ({ skuId, missing }));
    const why = because('inventory-short', { items, more: short.length - items.length });
    super(why.detail);
    this.why = why;
  }
}

/**
 * The real stock of each merchant's SKUs. A sale sets its units aside when it is armed. From then on its orders change
 * nothing here, unless an operator counts fewer units than sales have set aside.
 */
@Injectable()
export class InventoryStore {
  constructor(
    private readonly database: Database,
    private readonly positions: StockPositionStore,
    private readonly warehouse: Warehouse,
    private readonly acts: AdminActs,
  ) {}

  /** Whether units that no sale has set aside go back to an outside warehouse. */
  get returnsFreedUnits(): boolean {
    return this.warehouse.delivers;
  }

  /**
   * Call it after the allotments of a sale were changed, in the same transaction. Throws StockShortError if sales have now
   * set aside more units than there are, unless a warehouse can still deliver them.
   */
  async setAside(tx: Transaction, merchantId: string, skuIds: readonly string[]): Promise<void> {
    await this.adopt(tx, merchantId, skuIds);
    // Units that a warehouse delivers must be counted from the first one on.
    if (this.warehouse.delivers) await this.startCounting(tx, merchantId, skuIds);
    const short = (await this.balance(tx, merchantId, skuIds)).filter(({ counted, free }) => counted && free < 0);
    if (short.length > 0 && !this.warehouse.delivers)
      throw new StockShortError(short.map(({ skuId, free }) => ({ skuId, missing: -free })));
  }

  /** A closed sale sets nothing aside, so its waitlist can only get free units. Throws StockShortError if there are too few. */
  async demandFree(tx: Transaction, merchantId: string, skuId: string, units: number): Promise<void> {
    const free = (await this.spare(tx, { merchantId, stockFreed: true }, [skuId])).get(skuId)!;
    if (free < units) throw new StockShortError([{ skuId, missing: units - free }]);
  }

  /**
   * Call it after sales have set units aside or freed some, in the same transaction. An outside warehouse then delivers
   * missing units, or gets back units that no sale needs.
   */
  async balance(tx: Transaction, merchantId: string, skuIds: readonly string[]): Promise<StockPosition[]> {
    const positions = await this.review(tx, merchantId, skuIds);
    const counted = positions.filter((position) => position.counted);
    await this.warehouse.balance(tx, merchantId, counted);
    return positions;
  }

  /**
   * Marks items as scarce if sales have set aside more units than there are. While a sale runs, its orders check the
   * real stock only for scarce items.
   */
  async review(tx: Transaction, merchantId: string, skuIds: readonly string[]): Promise<StockPosition[]> {
    const positions = await this.positions.lock(tx, merchantId, skuIds);
    await tx.query(
      `UPDATE sale_item i SET scarce = (i.sku_id = ANY($3)) FROM sale s
       WHERE s.sale_id = i.sale_id AND s.merchant_id = $1 AND i.sku_id = ANY($2) AND NOT i.is_totalled
         AND i.scarce <> (i.sku_id = ANY($3))`,
      [merchantId, skuIds, positions.filter(({ counted, free }) => counted && free < 0).map(({ skuId }) => skuId)],
    );
    return positions;
  }

  /**
   * Returns the indexes of the orders for which units are missing. Their units are held already.
   * @param needs the units that each order needs, by SKU; earlier orders get units first
   * @throws BusyError if units are missing that a warehouse may still deliver: then the whole batch waits and
   * is tried again
   */
  async lacking(
    tx: Transaction,
    { merchantId, stockFreed }: Pick<SaleCopy, 'merchantId' | 'stockFreed'>,
    needs: readonly SkuUnits[],
  ): Promise<Set<number>> {
    const skuIds = [...new Set(needs.flatMap((need) => [...need.keys()]))];
    const left = await this.spare(tx, { merchantId, stockFreed }, skuIds);
    for (const need of needs) for (const [skuId, units] of need) left.set(skuId, left.get(skuId)! + units);
    const short = new Set<number>();
    needs.forEach((need, index) => {
      const fits = [...need].every(([skuId, units]) => units <= left.get(skuId)!);
      if (!fits) short.add(index);
      else for (const [skuId, units] of need) left.set(skuId, left.get(skuId)! - units);
    });
    if (short.size > 0) {
      const missing = [...new Set([...short].flatMap((index) => [...needs[index]!.keys()]))];
      const undecided = await this.warehouse.undecided(tx, merchantId, missing);
      if (undecided.length > 0)
        throw new BusyError(`the warehouse has not answered yet for ${undecided.slice(0, 5).join(', ')}`);
    }
    return short;
  }

  /** The units of each SKU that further orders of this sale may take from the real stock; negative if some are missing. */
  async spare(
    tx: Transaction,
    { merchantId, stockFreed }: Pick<SaleCopy, 'merchantId' | 'stockFreed'>,
    skuIds: readonly string[],
  ): Promise<Map<string, number>> {
    return spareUnitsOf(await this.positions.lock(tx, merchantId, skuIds), stockFreed);
  }

  /**
   * Units that are written off leave the shelf. But if the last count has found too few, it did not contain them, so they must
   * not be subtracted again.
   */
  async explainShortage(tx: Transaction, merchantId: string, missing: ReadonlyMap<string, number>): Promise<void> {
    for (const { skuId, counted, free } of await this.positions.lock(tx, merchantId, [...missing.keys()])) {
      if (!counted || free >= 0) continue;
      await tx.query('UPDATE stock_count SET gone_before = gone_before + $3 WHERE merchant_id = $1 AND sku_id = $2', [
        merchantId,
        skuId,
        Math.min(-free, missing.get(skuId)!),
      ]);
    }
  }

  /** Refusals: NOT_FOUND; INVALID_REQUEST if several merchants have the SKU and none is named. */
  async find(skuId: string, merchantId: string | null): Promise<Outcome<View.InventoryView>> {
    const owner = merchantId === null ? await this.merchantOf(this.database, skuId) : accept(merchantId);
    if (!owner.ok) return owner;
    const [position] = await this.positions.read(this.database, owner.value, [skuId]);
    const isKnown = position!.counted || (await this.merchants(this.database, skuId)).includes(owner.value);
    return isKnown
      ? accept(view(owner.value, position!))
      : refuse('NOT_FOUND', because('inventory-not-found', { skuId }));
  }

  /**
   * Stores the units that an operator has counted on the shelf, and who did it. Existing orders keep their units, even if
   * there are fewer now.
   */
  async count(
    skuId: string,
    merchantId: string | null,
    units: number,
    actor: string,
  ): Promise<Outcome<View.InventoryView>> {
    return this.database.transaction(async (tx) => {
      const owner = merchantId === null ? await this.merchantOf(tx, skuId) : accept(merchantId);
      if (!owner.ok) return owner;
      await this.adopt(tx, owner.value, [skuId]);
      const [before] = await this.positions.lock(tx, owner.value, [skuId]);
      await tx.query(
        `INSERT INTO stock_count (merchant_id, sku_id, units, gone_before) VALUES ($1, $2, $3, $4)
         ON CONFLICT (merchant_id, sku_id) DO UPDATE SET units = excluded.units, gone_before = excluded.gone_before,
           updated_at = clock_timestamp()`,
        [owner.value, skuId, units, before!.gone],
      );
      const unitsBefore = before!.counted || before!.units > 0 ? before!.onShelf : null;
      await tx.query(
        'INSERT INTO inventory_change (merchant_id, sku_id, actor, units_before, units_after) VALUES ($1, $2, $3, $4, $5)',
        [owner.value, skuId, actor, unitsBefore, units],
      );
      await this.acts.note(tx, {
        accountId: actor,
        action: 'set-inventory',
        subject: skuId,
        before: unitsBefore === null ? null : { units: unitsBefore },
        after: { units },
      });
      const [after] = await this.review(tx, owner.value, [skuId]);
      return accept(view(owner.value, after!));
    });
  }

  /** A count that names no merchant belongs to the first merchant who offers the SKU. */
  private async adopt(tx: Transaction, merchantId: string, skuIds: readonly string[]): Promise<void> {
    if (merchantId === unknownMerchant) return;
    await tx.query(
      `UPDATE stock_count c SET merchant_id = $1 WHERE merchant_id = '${unknownMerchant}' AND sku_id = ANY($2)
         AND NOT EXISTS (SELECT FROM stock_count o WHERE o.merchant_id = $1 AND o.sku_id = c.sku_id)`,
      [merchantId, skuIds],
    );
  }

  private async startCounting(tx: Transaction, merchantId: string, skuIds: readonly string[]): Promise<void> {
    const fresh = (await this.positions.read(tx, merchantId, skuIds)).filter(({ counted }) => !counted);
    if (fresh.length === 0) return;
    await tx.query(
      'INSERT INTO stock_count (merchant_id, sku_id, units, gone_before) SELECT $1, n.sku_id, 0, n.gone FROM unnest($2::text[], $3::bigint[]) AS n (sku_id, gone) ON CONFLICT DO NOTHING',
      [merchantId, fresh.map(({ skuId }) => skuId), fresh.map(({ gone }) => gone)],
    );
  }

  private async merchantOf(from: Transaction | Database, skuId: string): Promise<Outcome<string>> {
    const merchants = await this.merchants(from, skuId);
    if (merchants.length <= 1) return accept(merchants[0] ?? unknownMerchant);
    return refuse('INVALID_REQUEST', because('sku-of-several-merchants', { merchants: merchants.length, skuId }), {
      errors: [fieldError('/query/merchantId', because('value-not-allowed', { allowed: merchants.slice(0, 20) }))],
    });
  }

  private async merchants(from: Transaction | Database, skuId: string): Promise<string[]> {
    const rows = await from.query<{ merchantId: string }>(
      `SELECT merchant_id AS "merchantId" FROM stock_count WHERE sku_id = $1
       UNION SELECT merchant_id FROM stock_total WHERE sku_id = $1
       UNION SELECT (SELECT merchant_id FROM sale WHERE sale_id = i.sale_id) FROM sale_item i WHERE sku_id = $1 AND NOT is_totalled
       ORDER BY 1`,
      [skuId],
    );
    return rows.map((row) => row.merchantId);
  }
}

/** `short`: units that orders have taken but that do not exist. */
const view = (
  merchantId: string,
  { skuId, units, taken, onShelf, setAside, free }: StockPosition,
): View.InventoryView => ({
  skuId,
  merchantId: merchantId || null,
  units,
  taken,
  short: Math.max(0, taken - units),
  onShelf: Math.max(0, onShelf),
  setAside,
  free: Math.max(0, free),
});
