import { randomUUID } from 'node:crypto';
import { accept, type ItemQuantity, type Outcome, type View } from '@floodgate/contracts';
import { Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { priceAt } from '../../stock/offer/offer-history.js';
import { Restock, restockView, type RestockRequest } from '../../stock/stock-change/restock.js';
import { CheckInventory } from '../../purchase/steps/check-inventory.js';
import { quoteOf } from '../../purchase/steps/order-offer.js';
import type { PurchaseWork } from '../../purchase/steps/purchase.js';
import { Allocation } from '../dispatch/allocation.js';
import { preferIndexScans, readNeeds } from '../dispatch/candidate-sql.js';
import { AllocationChecks } from '../dispatch/allocation-checks.js';
import { RankWalk } from '../dispatch/rank-walk.js';
import { lockRoundStock } from '../dispatch/round-stock.js';
import { EditReview } from '../edits/edit-review.js';
import type { NewGrant } from '../state/grant-sql.js';
import { lockQueue, readQueue, type Queue } from '../state/queue-row.js';
import type { QueueSale } from '../state/queue-sales.js';
import { QueueSettings } from '../state/queue-settings.js';

type Preview = View.Schema<'RestockPreview'>;

/** Payments wait for the preview's locks, so it stops after this many winners. */
const ordersCountedMax = 5_000;
const ordersListedMax = 100;

/** A dry run: adds the units, lets the dispatcher's `RankWalk` allocate them, and rolls everything back. */
@Injectable()
export class RestockPreview {
  constructor(
    private readonly database: Database,
    private readonly restock: Restock,
    private readonly settings: QueueSettings,
    private readonly edits: EditReview,
    private readonly inventory: CheckInventory,
  ) {}

  async run(sale: QueueSale, request: RestockRequest): Promise<Outcome<View.Schema<'Restock'>>> {
    const { saleId } = sale;
    await this.settings.refresh();
    const known = await readQueue(this.database, saleId);
    if (known && known.pricedVersion < sale.version) await this.edits.run(sale);
    const tried = await this.database.transaction(async (tx) => {
      const queue = await lockQueue(tx, saleId);
      await tx.query('SAVEPOINT dry_run');
      const added = await this.restock.add(tx, { ...request, key: randomUUID() });
      if (!added.ok) return added;
      const preview = await this.allocate(tx, saleId, queue, request.items);
      await tx.query('ROLLBACK TO dry_run');
      return accept({ added: added.value, preview });
    });
    if (!tried.ok) return tried;
    return accept({ ...restockView(tried.value.added), preview: tried.value.preview });
  }

  private async allocate(
    tx: Transaction,
    saleId: string,
    queue: Queue | null,
    items: readonly ItemQuantity[],
  ): Promise<Preview> {
    await preferIndexScans(tx);
    const needs = queue?.phase === 'ranked' ? await readNeeds(tx, saleId) : [];
    const stock = (await lockRoundStock(tx, queue ?? { saleId }, this.inventory, [...needs, { items }]))!;
    const checks = AllocationChecks.ofRound(stock, this.settings.blockList, queue?.hasDirectOrders ?? true);
    const allocation = new Allocation(stock.free);
    const walk = new RankWalk(saleId, allocation, checks, ordersCountedMax);
    await walk.run(tx, needs, []);
    const isBeforeDraw = queue?.phase === 'joining' || queue?.phase === 'drawing';
    const coverage = walk.isCutShort ? 'truncated' : 'complete';
    return {
      coverage: isBeforeDraw ? 'before-draw' : coverage,
      ...priceGrants(stock.work, walk.grants, items, allocation.free),
    };
  }
}

function priceGrants(
  work: PurchaseWork,
  grants: readonly NewGrant[],
  restocked: readonly ItemQuantity[],
  left: ReadonlyMap<string, number>,
): Pick<Preview, 'orderCount' | 'orders' | 'items'> {
  const { sale, stock, nowMs } = work;
  const money = (amount: number): View.Schema<'Money'> => ({ amount, currency: sale.currency });
  const unitsByPrice = new Map(restocked.map(({ itemId }) => [itemId, new Map<number, number>()]));
  const orders = grants.map(({ rank, items, maxTotal, pricedAtMs }) => {
    const { lines, total } = quoteOf(work, { items, maxTotal, pricedAtMs: pricedAtMs! }, nowMs);
    for (const [index, { price, quantity }] of lines.entries()) {
      const units = unitsByPrice.get(items[index]!.itemId);
      units?.set(price, (units.get(price) ?? 0) + quantity);
    }
    return { rank: rank!, items: [...items], total: money(total) };
  });
  return {
    orderCount: orders.length,
    orders: orders.slice(0, ordersListedMax),
    items: [...unitsByPrice].map(([itemId, byPrice]) => ({
      itemId,
      toQueue: [...byPrice].map(([price, units]) => ({ units, price: money(price) })),
      left: Math.max(0, left.get(itemId)!),
      price: money(priceAt(stock.get(0, itemId), nowMs, nowMs)),
    })),
  };
}
