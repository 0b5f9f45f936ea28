import { Database } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { InventoryStore } from '../stock/inventory/inventory.store.js';
import { SellingGate } from '../purchase/gate/selling-gate.js';
import { OrderAnnouncer } from '../purchase/order/order-announcer.js';
import { areOtherSessionsSettled } from '../purchase/order/sessions-sql.js';
import { readSupply } from './waitlist/supply.js';
import type { QueueSale } from './state/queue-sales.js';
import { QueueSettings } from './state/queue-settings.js';

/** Covers a change that only another instance knew of, if that instance died before its next round. */
const expiresAfterMs = 600_000;

/**
 * Watches what keeps entries from free units, without reading any entry. This only decides when a round runs. Every round checks
 * skipped entries afresh, so nobody can pass one whose obstacle has gone.
 */
@Injectable()
export class Obstacles {
  private readonly startedAtMs = performance.now();

  constructor(
    private readonly database: Database,
    private readonly gate: SellingGate,
    private readonly settings: QueueSettings,
    private readonly announcer: OrderAnnouncer,
    private readonly inventory: InventoryStore,
  ) {}

  /** Whether no entry may win, because of a switch or an earlier session. */
  async holdEveryone({ saleId, exclusiveActivityId }: QueueSale): Promise<boolean> {
    if (!this.settings.mayAllocate) return true;
    return exclusiveActivityId !== null && !(await areOtherSessionsSettled(this.database, exclusiveActivityId, saleId));
  }

  /** Changes whenever an obstacle may have gone. It has to cover everything that `AllocationChecks` reads, apart from the queue and the sale. */
  async fingerprint(sale: QueueSale): Promise<string> {
    const copy = sale.copy!;
    const sessions = await this.database.query<{ saleId: string; entries: number | null; prices: number }>({
      name: 'queue-obstacles',
      text: sessionsSql,
      values: [sale.saleId, sale.exclusiveActivityId],
    });
    return JSON.stringify({
      switches: this.gate.switchesRevision,
      blocks: this.gate.blockList.revisionAt(copy.readAtMs),
      sessions,
      // Forgiving an order or handing it over leaves no entry in the ledger.
      orders: sessions.map(({ saleId }) => this.announcer.revisions.of(saleId)),
      supply: await this.database.transaction((tx) => readSupply(tx, copy, this.inventory)),
      isHeld: await this.holdEveryone(sale),
      period: Math.floor((performance.now() - this.startedAtMs) / expiresAfterMs),
    });
  }
}

/** The sale and the sessions that exclude it, with their ledger entries and the prices that have taken effect. */
const sessionsSql = `
SELECT sale_id AS "saleId", (SELECT sum(entries) FROM lane_item WHERE sale_id = s.sale_id) AS entries,
  (SELECT count(*) FROM offer_price WHERE sale_id = s.sale_id AND greatest(known_at, from_at) <= clock_ms()) AS prices
FROM sale s WHERE sale_id = $1 OR activity_id = $2 ORDER BY sale_id`;
