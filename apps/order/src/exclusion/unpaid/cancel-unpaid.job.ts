import { createLogger, Database, Job, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { AdminActs } from '../../common/admin-acts.js';
import { chunks } from '../../common/chunks.js';
import { OrderStore } from '../../purchase/order/order.store.js';
import { PurchaseService } from '../../purchase/place-order/purchase.service.js';
import { ExclusionStore } from '../exclusion.store.js';
import {
  isCancelling,
  noteCancelled,
  readDueSales,
  readExcludedOrders,
  scheduleNextSweep,
  type ExcludedOrder,
} from './unpaid-orders-sql.js';

const reason = 'cancelled-by-buyer';
const cause = 'buyer-excluded';
const ordersAtOnce = 500;
/** The units stay held until the gateways have heard of the exclusion. Otherwise its buyers could reserve them straight back. */
const heldSeconds = 2;

/**
 * Cancels the unpaid orders of buyers whose exclusion asks for that. It keeps looking while the exclusion is in force, because an order
 * may have been on its way. The sweeper closes any open payment first, so an order is either paid or gives its units back.
 */
@Injectable()
export class CancelUnpaidJob {
  private readonly log = createLogger('cancel-unpaid');

  constructor(
    private readonly database: Database,
    private readonly exclusions: ExclusionStore,
    private readonly orders: OrderStore,
    private readonly purchaseService: PurchaseService,
    private readonly acts: AdminActs,
  ) {}

  @Job({ name: 'cancel-unpaid', everyMs: 1_000, watches: ['exclusion'] })
  async run(stopping: AbortSignal): Promise<void> {
    for (const saleId of await readDueSales(this.database)) if (!stopping.aborted) await this.sweep(saleId);
  }

  /** Never throws, because the next run makes up for a failure. */
  async sweep(saleId: string): Promise<void> {
    try {
      await scheduleNextSweep(this.database, saleId);
      const found = await readExcludedOrders(this.database, saleId);
      for (const [exclusionId, orders] of Map.groupBy(found, (order) => order.exclusionId))
        for (const some of chunks(orders, ordersAtOnce))
          await this.database.transaction((tx) => this.cancel(tx, saleId, exclusionId, some));
    } catch (error) {
      this.log.error({ saleId, err: error }, 'the unpaid orders of excluded buyers could not be cancelled yet');
    }
  }

  private async cancel(
    tx: Transaction,
    saleId: string,
    exclusionId: string,
    found: readonly ExcludedOrder[],
  ): Promise<void> {
    await this.exclusions.lock(tx, saleId);
    if (!(await isCancelling(tx, exclusionId))) return;
    const ridsOf = (isStuck: boolean): string[] => found.filter((one) => one.isStuck === isStuck).map(({ rid }) => rid);
    const closed = await this.purchaseService.closeOrders(tx, saleId, ridsOf(true), reason, cause);
    // Only the shop knows whether its own checkout has charged the buyer, so that order waits for a later sweep.
    const payable = (await this.orders.lockToPay(tx, saleId, ridsOf(false))).filter((one) => !one.isInShopCheckout);
    const payableRids = payable.map(({ rid }) => rid);
    const closing = await this.orders.startClosing(tx, saleId, payableRids, reason, heldSeconds, cause);
    const rids = [...closed, ...closing].map(({ rid }) => rid);
    if (rids.length === 0) return;
    await noteCancelled(tx, exclusionId, rids);
    const after = { exclusionId, orders: rids.length };
    await this.acts.note(tx, { accountId: 'system', action: 'cancel-excluded-orders', subject: saleId, after });
  }
}
