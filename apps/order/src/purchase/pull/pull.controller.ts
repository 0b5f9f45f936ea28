import { randomUUID } from 'node:crypto';
import {
  accept,
  may,
  refuse,
  refuseStockChange,
  type Actor,
  type Outcome,
  type RequestOf,
  type ResponseOf,
} from '@floodgate/contracts';
import { Answers, Database, Outbox, RequestClient, type Transaction } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { chunks } from '../../common/chunks.js';
import { unlessDown } from '../../common/unless-down.js';
import { lockAllLanes } from '../../stock/ledger/lane-stock.js';
import { SaleStore, type SaleCopy } from '../../stock/sale/sale.store.js';
import { noteRemoval, requestEntryReview } from '../../stock/stock-change/removed-units-sql.js';
import { OrderStore } from '../order/order.store.js';
import { PurchaseService } from '../place-order/purchase.service.js';
import { productPulled } from '../steps/check-inventory.js';
import {
  readImpact,
  readPullers,
  readUnpaidOrders,
  renewAllotments,
  writePuller,
  type Items,
  type Puller,
} from './pull-sql.js';

interface Request extends Items {
  actor: Actor;
  reason: string;
}

/** Orders per statement. */
const ordersAtOnce = 2_000;

/**
 * Takes products off sale, as in a recall, and puts them back. No unit moves: the saga's step `check inventory` refuses a pulled item, and
 * Redis gets an allotment of zero for it.
 */
@Controller()
export class PullController {
  constructor(
    private readonly database: Database,
    private readonly sales: SaleStore,
    private readonly orders: OrderStore,
    private readonly purchaseService: PurchaseService,
    private readonly outbox: Outbox,
    private readonly client: RequestClient,
  ) {}

  @Answers('pullProducts')
  async pull(call: RequestOf<'pullProducts'>): Promise<ResponseOf<'pullProducts'>> {
    const impact = await this.pullHere(call);
    if (!impact.ok) return impact;
    // A recall must not depend on the promotion service.
    const items = { saleId: call.path.id, itemIds: call.body.itemIds, nowMs: Date.now() };
    const others = await unlessDown(this.client.request('find-other-sales', items, { timeoutMs: 2_000 }));
    return accept({ ...impact.value, ...(others?.ok && { otherSales: others.value }) });
  }

  private pullHere({ actor, path, query, body }: RequestOf<'pullProducts'>): Promise<ResponseOf<'pullProducts'>> {
    const request = { ...body, saleId: path.id, actor };
    return this.database.transaction(async (tx) => {
      const found = await this.findSale(tx, request);
      if (!found.ok) return found;
      const impact = await readImpact(tx, request);
      if (query.dryRun) return accept(impact);
      const puller = pullerOf(actor, found.value);
      const pullers = await this.lock(tx, found.value, request);
      // An operator's pull replaces the merchant's, who then can't undo it.
      const itemIds = [...pullers].flatMap(([itemId, by]) => (by === puller || by === 'operator' ? [] : itemId));
      for (const itemId of itemIds) await noteRemoval(tx, path.id, itemId);
      await this.write(tx, { ...request, itemIds }, puller);
      return accept({ ...impact, unpaidOrders: await this.cancelUnpaid(tx, request) });
    });
  }

  @Answers('restoreProducts')
  restore({ actor, path, body }: RequestOf<'restoreProducts'>): Promise<ResponseOf<'restoreProducts'>> {
    const request = { ...body, saleId: path.id, actor };
    return this.database.transaction(async (tx) => {
      const found = await this.findSale(tx, request);
      if (!found.ok) return found;
      const pullers = await this.lock(tx, found.value, request);
      if (pullerOf(actor, found.value) === 'merchant' && [...pullers.values()].includes('operator'))
        return refuse('FORBIDDEN', 'pulled-by-operator');
      const itemIds = [...pullers].flatMap(([itemId, by]) => (by ? itemId : []));
      await this.write(tx, { ...request, itemIds }, null);
      return accept({ restoredItemIds: itemIds });
    });
  }

  /** Whoever may add stock may also pull it. */
  private async findSale(tx: Transaction, request: Request): Promise<Outcome<SaleCopy>> {
    const sale = await this.sales.read(tx, request.saleId);
    if (!sale || refuseStockChange(request.actor, sale, 0)) return refuse('NOT_FOUND', 'armed-sale-not-found');
    const known = await readPullers(tx, request);
    const itemId = request.itemIds.find((one) => !known.has(one));
    return itemId ? refuse('NOT_FOUND', 'item-not-in-sale', { itemId }) : accept(sale);
  }

  /** Every order is placed under its lane's lock, so it either exists by now or will see the change. The queue is locked first. */
  private async lock(tx: Transaction, sale: SaleCopy, items: Items): Promise<Map<string, Puller | null>> {
    for (const itemId of items.itemIds) await requestEntryReview(tx, sale.saleId, itemId);
    await lockAllLanes(tx, sale);
    return readPullers(tx, items);
  }

  private async write(tx: Transaction, request: Request, puller: Puller | null): Promise<void> {
    const { saleId, itemIds, actor, reason } = request;
    if (itemIds.length === 0) return;
    const items = (await writePuller(tx, request, puller)).map((item) => ({
      ...item,
      ...(puller && { pulled: true as const }),
      quotaBefore: item.quota,
    }));
    const action = puller ? 'pull-product' : 'restore-product';
    await this.outbox.add(tx, 'stock.changed', [
      { saleId, changeId: randomUUID(), items, action, accountId: actor.accountId, reason, atMs: Date.now() },
    ]);
    for (const [lane, ofLane] of Map.groupBy(await renewAllotments(tx, request), (one) => one.lane)) {
      const allotments = ofLane.map(({ itemId, version, allotment }) => ({ itemId, version, allotment }));
      await this.outbox.add(tx, 'sync-stock', [{ saleId, lane, rows: [], allotments }]);
    }
  }

  /** The sweeper closes any open payment first, so an order is either paid or gives its units back. Returns the number of orders. */
  private async cancelUnpaid(tx: Transaction, items: Items): Promise<number> {
    const { reason, cause } = productPulled;
    let cancelled = 0;
    for (const some of chunks(await readUnpaidOrders(tx, items), ordersAtOnce)) {
      const ridsOf = (isStuck: boolean): string[] =>
        some.filter((one) => one.isStuck === isStuck).map(({ rid }) => rid);
      const closed = await this.purchaseService.closeOrders(tx, items.saleId, ridsOf(true), reason, cause);
      const closing = await this.orders.startClosing(tx, items.saleId, ridsOf(false), reason, 0, cause);
      cancelled += closed.length + closing.length;
    }
    return cancelled;
  }
}

const pullerOf = (actor: Actor, sale: SaleCopy): Puller => (may(actor, 'operate', sale) ? 'operator' : 'merchant');
