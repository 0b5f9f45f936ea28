import { serviceActor } from '@floodgate/contracts';
import { crashPoint, Database, Job, RequestClient, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { OrderEnding } from '../../../purchase/ending/order-ending.js';
import { OrderStore } from '../../../purchase/order/order.store.js';
import { unlessLocked } from '../../../stock/ledger/lane-lock.js';
import { lockAllLanes } from '../../../stock/ledger/lane-stock.js';
import { findPurge } from '../../../stock/sale/sale-purge.js';
import { SaleStore } from '../../../stock/sale/sale.store.js';
import { RefundCredits } from '../../money-records/refund-credits.js';
import { heldIn, refundableAmong } from './refundable-orders.js';
import { lockDue, markRefunded, readDue, type DueSettlement } from './settlement-sql.js';

/**
 * Starts a settlement's refunds once its exclusion is in force, so the units can't go back to the same buyers. All of them start in one
 * transaction, and the refund worker returns the money. Approval can take hours, so every order is checked again.
 */
@Injectable()
export class SettleHouseholdsJob {
  constructor(
    private readonly database: Database,
    private readonly sales: SaleStore,
    private readonly orders: OrderStore,
    private readonly ending: OrderEnding,
    private readonly credits: RefundCredits,
    private readonly client: RequestClient,
  ) {}

  /** A settlement that fails does not stop the others. */
  @Job({ name: 'settle-households', everyMs: 1_000, watches: ['exclusion'] })
  async run(stopping: AbortSignal): Promise<void> {
    const errors: unknown[] = [];
    for (const settlement of await readDue(this.database))
      if (!stopping.aborted) await unlessLocked(this.settle(settlement)).catch((error: unknown) => errors.push(error));
    if (errors.length > 0) throw errors[0];
  }

  private async settle({ exclusionId, saleId, rids }: DueSettlement): Promise<void> {
    // Once a hold is lifted, a warehouse may have shipped the order without reporting it yet.
    const held = await this.readHeld(saleId);
    const stillHeld = rids.filter((rid) => held.has(rid));
    await this.database.transaction(async (tx) => {
      if (!(await lockDue(tx, exclusionId))) return;
      await markRefunded(tx, exclusionId, await this.refund(tx, saleId, stillHeld));
      crashPoint('household.before-commit');
    });
    crashPoint('household.after-commit');
  }

  /** Returns the number of refunds. Shipping locks the same rows, so each order is either shipped or refunded. */
  private async refund(tx: Transaction, saleId: string, rids: readonly string[]): Promise<number> {
    const sale = await this.sales.read(tx, saleId);
    if (sale) await lockAllLanes(tx, sale);
    if (!sale || (await findPurge(tx, saleId))) return 0;
    const { refunds: orders } = await refundableAmong(tx, await this.orders.lockAll(tx, saleId, rids));
    const ending = orders.map(({ rid }) => rid);
    await this.ending.begin(tx, saleId, ending, 'one-per-household', sale.state === 'WITHDRAWN');
    for (const { rid, hasWithdrawal } of orders)
      if (hasWithdrawal) await this.credits.credit(tx, rid, { refundId: null });
    return orders.length;
  }

  /** Reads all of the sale's reviews, because a review's ID changes when its first order leaves. */
  private async readHeld(saleId: string): Promise<Set<string>> {
    const call = {
      actor: serviceActor('order'),
      nowMs: Date.now(),
      path: {} as never,
      headers: {},
      body: undefined as never,
    };
    const held = new Set<string>();
    let cursor: string | undefined;
    do {
      const request = { ...call, query: { saleId, limit: 100, cursor } };
      const page = await this.client.request('listHouseholdReviews', request);
      if (!page.ok) throw new Error(`cannot read the household reviews of sale ${saleId}: ${page.detail}`);
      for (const rid of page.value.items.flatMap(heldIn)) held.add(rid);
      cursor = page.value.nextCursor ?? undefined;
    } while (cursor);
    return held;
  }
}
