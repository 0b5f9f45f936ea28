import type { ItemQuantity } from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { LedgerEntry } from '../../stock/ledger/ledger-entries.js';
import { lockStock } from '../../stock/ledger/lane-stock.js';
import { LedgerStore } from '../../stock/ledger/ledger.store.js';
import { changeRedisAllotments } from '../../stock/ledger/redis-allotments.js';
import { SaleMissingError, SaleStore } from '../../stock/sale/sale.store.js';
import { countedIn } from '../order/abandoned.js';
import { OrderAnnouncer } from '../order/order-announcer.js';
import type { OrderRow } from '../order/order-row.js';
import { allOf, noRefundedUnits, plus, type RefundedUnits } from '../order/refunded-units.js';
import { AccountUsageStore } from '../steps/account-usage.store.js';
import { CheckInventory } from '../steps/check-inventory.js';
import { limitsOf } from '../steps/hold-stock.js';
import { purchaseOf, type PurchaseWork } from '../steps/purchase.js';

/** Frees or writes off the refunded units of an order that has not ended: in the ledger, the limits, the inventory and Redis. */
@Injectable()
export class RefundStock {
  constructor(
    private readonly sales: SaleStore,
    private readonly ledger: LedgerStore,
    private readonly usage: AccountUsageStore,
    private readonly inventory: CheckInventory,
    private readonly announcer: OrderAnnouncer,
  ) {}

  /** Locks the stock rows of these items. The caller has locked the order's lane before the order. */
  async lock(tx: Transaction, { saleId, lane, items }: OrderRow): Promise<PurchaseWork> {
    const stock = await lockStock(tx, saleId, new Map([[lane, items.map(({ itemId }) => itemId)]]));
    const sale = await this.sales.read(tx, saleId);
    if (!sale) throw new SaleMissingError(saleId);
    return { tx, sale, stock, nowMs: sale.readAtMs };
  }

  /** The order must have the moves that drop these units. None of them counts for the buyer's limits any more. */
  async record(work: PurchaseWork, before: OrderRow, units: RefundedUnits): Promise<void> {
    const { tx, sale, stock, nowMs } = work;
    const items = allOf(units);
    if (items.length === 0) return;
    const order = await addToOrder(tx, before, units);
    const entries = [...entriesOf(order, 'BURN', units.writtenOff), ...entriesOf(order, 'RELEASE', units.freed)];
    await this.ledger.record(tx, stock, entries, nowMs);
    await this.usage.move(tx, sale.saleId, limitsOf(work, order.lane), [{ accountId: order.accountId, items }], -1);
    // In Redis, the reservation holds all of its units until the order ends, so freed units return as a larger allotment.
    const allotments = await changeRedisAllotments(tx, order, 'raise', units.freed);
    await this.announcer.sync(tx, countedIn(sale, [order]), allotments);
    await this.inventory.returned(work, [purchaseOf(order)]);
  }
}

async function addToOrder(tx: Transaction, order: OrderRow, units: RefundedUnits): Promise<OrderRow> {
  const { freed, writtenOff } = order.refundedUnits ?? noRefundedUnits;
  const refundedUnits = { freed: plus(freed, units.freed), writtenOff: plus(writtenOff, units.writtenOff) };
  await tx.query('UPDATE orders SET refunded_units = $3 WHERE sale_id = $1 AND rid = $2', [
    order.saleId,
    order.rid,
    JSON.stringify(refundedUnits),
  ]);
  return { ...order, refundedUnits };
}

const entriesOf = ({ lane, rid }: OrderRow, entry: 'RELEASE' | 'BURN', units: readonly ItemQuantity[]): LedgerEntry[] =>
  units.map(({ itemId, quantity }) => ({
    lane,
    operationId: rid,
    itemId,
    entry,
    quantity,
    soldBefore: true,
  }));
