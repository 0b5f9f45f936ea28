import { personKeyInSale, type ItemQuantity } from '@floodgate/contracts';
import { texts, type Database, type Transaction } from '@floodgate/platform';
import { countedColumns, countsAsUnpaid, isAbandoned, type CountedOrder } from '../order/abandoned.js';
import { orderColumns } from '../order/order-row.js';
import { isBurnedSql } from '../order/order-transitions.js';
import { ordersOfPeople } from '../order/orders-of-person-sql.js';
import { keptUnitsSql } from '../order/refunded-units.js';
import { AccountUsageStore } from '../steps/account-usage.store.js';
import { demandsOf, type Limits } from '../steps/purchase-limits.js';
import type { QueueSale } from './state/queue-sales.js';

export interface BuyerRequest {
  accountId: string;
  /** Empty if the sale has no limit per address. */
  ipHash: string;
  items: readonly ItemQuantity[];
}

export interface BrokenLimit {
  scope: 'sale' | 'product' | 'item' | 'unpaid' | 'ip';
  limit: number;
  itemId?: string;
}

/** Checks requests against the limits that reserve.lua applies to a direct reservation, in the same order. */
export class BuyerLimits {
  /** What orders and grants have used, by `person/counter`, `person/unpaid` or address. */
  private readonly ordered = new Map<string, number>();
  private readonly granted = new Map<string, number>();

  constructor(
    private readonly sale: QueueSale,
    private readonly limits: Limits,
  ) {}

  /**
   * Reads what these buyers have ordered.
   * @param mayHoard the buyers whose unpaid reservations are counted, which is the most expensive look-up
   */
  async load(from: Database | Transaction, buyers: readonly BuyerRequest[], mayHoard = buyers): Promise<void> {
    const { sale, limits } = this;
    const used = await new AccountUsageStore().read(from, sale.saleId, limits, buyers);
    for (const { accountId, items } of buyers)
      for (const { counter } of demandsOf(limits, items))
        this.ordered.set(this.keyOf(accountId, counter), used(accountId, counter));
    if (sale.perIp !== null && buyers.length > 0) await this.loadAddresses(from, buyers);
    if (sale.copy?.unpaidMax && mayHoard.length > 0) await this.loadUnpaid(from, mayHoard);
  }

  /** @param hoarding which orders count towards the limit of unpaid reservations: all unpaid ones, only abandoned ones, or none */
  brokenBy(
    { accountId, ipHash, items }: BuyerRequest,
    hoarding: 'unpaid' | 'abandoned' | 'none' = 'unpaid',
  ): BrokenLimit | null {
    const exceeds = (key: string, more: number, limit: number): boolean =>
      (this.ordered.get(key) ?? 0) + (this.granted.get(key) ?? 0) + more > limit;
    const demand = demandsOf(this.limits, items).find(({ counter, units, limit }) =>
      exceeds(this.keyOf(accountId, counter), units, limit),
    );
    if (demand) return demand;
    const unpaidMax = hoarding === 'none' || accountId.startsWith('partner:') ? null : this.sale.copy?.unpaidMax;
    if (unpaidMax && exceeds(this.keyOf(accountId, hoarding), 1, unpaidMax))
      return { scope: 'unpaid', limit: unpaidMax };
    const { perIp } = this.sale;
    return perIp && ipHash !== '' && exceeds(ipHash, unitsOf(items), perIp) ? { scope: 'ip', limit: perIp } : null;
  }

  /** Counts a grant that has no order yet. */
  count({ accountId, ipHash, items }: BuyerRequest): void {
    const add = (key: string, more: number): unknown => this.granted.set(key, (this.granted.get(key) ?? 0) + more);
    for (const { counter, units } of demandsOf(this.limits, items)) add(this.keyOf(accountId, counter), units);
    add(this.keyOf(accountId, 'unpaid'), 1);
    add(ipHash, unitsOf(items));
  }

  private keyOf(accountId: string, counter: string): string {
    return `${personKeyInSale(this.sale, accountId)}/${counter}`;
  }

  private async loadAddresses(from: Database | Transaction, buyers: readonly BuyerRequest[]): Promise<void> {
    const rows = await from.query<{ ipHash: string; units: number }>(
      `SELECT o.ip_hash AS "ipHash", sum(${keptUnitsSql})::int AS units
       FROM orders o CROSS JOIN LATERAL jsonb_to_recordset(o.items) AS i("itemId" text, quantity int)
       WHERE o.sale_id = $1 AND o.ip_hash = ANY($2) AND (o.state <> 'CLOSED' OR ${isBurnedSql}) GROUP BY o.ip_hash`,
      [this.sale.saleId, texts([...new Set(buyers.map(({ ipHash }) => ipHash))])],
    );
    for (const { ipHash, units } of rows) this.ordered.set(ipHash, units);
  }

  private async loadUnpaid(from: Database | Transaction, buyers: readonly BuyerRequest[]): Promise<void> {
    const orders = await ordersOfPeople<CountedOrder>(from, this.sale.saleId, buyers, {
      name: 'queue-unpaid-orders',
      columns: `${orderColumns}, ${countedColumns}`,
      condition: 'o.sale_id = $1 AND (o.paid_at IS NULL OR o.amount = 0)',
    });
    const byPerson = Map.groupBy(orders.filter(countsAsUnpaid), ({ accountId }) => this.keyOf(accountId, 'unpaid'));
    for (const { accountId } of buyers) {
      const key = this.keyOf(accountId, 'unpaid');
      const unpaid = [...new Map(byPerson.get(key)?.map((order) => [order.rid, order])).values()];
      this.ordered.set(key, unpaid.length);
      this.ordered.set(this.keyOf(accountId, 'abandoned'), unpaid.filter(isAbandoned).length);
    }
  }
}

const unitsOf = (items: readonly ItemQuantity[]): number => items.reduce((sum, { quantity }) => sum + quantity, 0);
