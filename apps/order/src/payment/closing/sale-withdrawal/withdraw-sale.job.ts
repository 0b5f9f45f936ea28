import { crashPoint, createLogger, Database, isolateFailures, Job } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { OrderAnnouncer } from '../../../purchase/order/order-announcer.js';
import type { OrderRow } from '../../../purchase/order/order-row.js';
import { unlessLocked } from '../../../stock/ledger/lane-lock.js';
import { lockAllLanes } from '../../../stock/ledger/lane-stock.js';
import { WithdrawOrders } from './withdraw-orders.js';
import { SaleWithdrawalStore, type OpenOrder, type WithdrawnSale } from './sale-withdrawal.store.js';

const pauseMs = 1_000;
/** How often a sale is read while it only waits for orders in CLOSING. Other orders can need a refund meanwhile, if a shipment is undone. */
const rereadMs = 30_000;
/** The most orders in one transaction, because it locks their lanes. */
export const pageMax = 500;

/**
 * Closes or refunds the orders of a withdrawn sale, except what their buyers have received. Unpaid orders are
 * closed (through CLOSING if a payment is open); the others go to REFUNDING, and the refund worker and the sweeper
 * finish them. The job can stop at any point: each round reads which orders are left, and the sale is marked as done
 * when there are none.
 */
@Injectable()
export class WithdrawSaleJob {
  private readonly log = createLogger('withdraw-sale');
  /** When to read the sales again whose open orders were all in CLOSING. */
  private readonly rereadAtMs = new Map<string, number>();

  constructor(
    private readonly database: Database,
    private readonly orders: WithdrawOrders,
    private readonly withdrawals: SaleWithdrawalStore,
    private readonly announcer: OrderAnnouncer,
  ) {}

  /** One round over all withdrawn sales. Two instances may run at once: every step is a compare-and-set. */
  @Job({ name: 'withdraw-sale', everyMs: pauseMs, watches: ['sale'] })
  async run(stopping: AbortSignal): Promise<void> {
    for (const [saleId, atMs] of this.rereadAtMs)
      if (atMs <= performance.now() || !(await this.withdrawals.hasClosingOrders(saleId)))
        this.rereadAtMs.delete(saleId);
    for (const sale of await this.withdrawals.unfinished())
      if (!this.rereadAtMs.has(sale.saleId)) await unlessLocked(this.withdraw(sale, stopping));
  }

  private async withdraw(sale: WithdrawnSale, stopping: AbortSignal): Promise<void> {
    const { saleId, lanes, isNotified } = sale;
    // A transaction that has read the sale's old state holds the lock of its lane. Once this job has held every lock,
    // all later transactions see WITHDRAWN.
    await this.database.transaction((tx) => lockAllLanes(tx, { saleId, lanes }));
    const seen = new Set<OpenOrder['state']>();
    for (let after: string | undefined = ''; after !== undefined;) {
      if (stopping.aborted) return;
      const page: OpenOrder[] = await this.withdrawals.open(saleId, after, pageMax);
      for (const { state } of page) seen.add(state);
      if (page.length > 0) await this.moveOut(sale, page);
      after = page.at(-1)?.rid;
    }
    if (seen.size === 1 && seen.has('CLOSING')) this.rereadAtMs.set(saleId, performance.now() + rereadMs);
    if (seen.size > 0) return;
    if (!isNotified) await this.announceKept(saleId);
    await this.withdrawals.noteDone(saleId);
  }

  /** Tells the buyers who keep their vouchers. After a crash they are told again, and notification sends no message twice. */
  private async announceKept(saleId: string): Promise<void> {
    for (let after: string | undefined = ''; after !== undefined;) {
      const page: OrderRow[] = await this.withdrawals.kept(saleId, after, pageMax);
      if (page.length > 0) await this.database.transaction((tx) => this.announcer.kept(tx, saleId, page));
      after = page.at(-1)?.rid;
    }
  }

  /**
   * Closes or refunds the orders in one transaction. If this fails for one order, the others are still changed, and the
   * next round tries the failed one again.
   */
  private async moveOut(sale: WithdrawnSale, page: readonly OpenOrder[]): Promise<void> {
    await isolateFailures(
      page,
      async (some) => {
        await this.database.transaction(async (tx) => {
          await this.orders.withdraw(tx, sale, some);
          crashPoint('withdraw.before-commit');
        });
        crashPoint('withdraw.after-commit');
      },
      ({ rid }, error) => this.log.error({ rid, err: error }, 'an order of a withdrawn sale could not be closed'),
    );
  }
}
