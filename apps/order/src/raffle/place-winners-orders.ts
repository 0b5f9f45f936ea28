import { randomBytes } from 'node:crypto';
import { buyerChecksOf } from '@floodgate/contracts';
import { crashPoint, Database, numbers, texts, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { freeUnits } from '../stock/ledger/lane-stock.js';
import { isExcludedSql } from '../purchase/gate/excluded-sql.js';
import { SaleTurns } from '../purchase/gate/sale-turns.js';
import { SellingGate } from '../purchase/gate/selling-gate.js';
import { PurchaseService, type RaffleWinners } from '../purchase/place-order/purchase.service.js';
import { CheckInventory } from '../purchase/steps/check-inventory.js';
import { agreementAt } from '../purchase/steps/order-offer.js';
import { payByOf } from '../purchase/deadline/first-deadline.js';
import type { PurchaseWork } from '../purchase/steps/purchase.js';
import { passOverExcluded } from './excluded-entries-sql.js';
import { lockRaffle } from './raffle-row.js';
import { isBlockedSql, isWantedSql, waitsSql } from './standing-sql.js';

/** Orders in one transaction. Payments of earlier winners wait for its lock. */
const ordersAtOnce = 250;
/** Redis gives no number to these orders, and expects this one: see sync.lua. */
const numberInRedis = 1;

interface Winner {
  pseudonym: string;
  accountId: string;
  ipHash: string;
  itemId: string;
  number: number;
  enteredAt: Date;
  maxTotal: number | null;
}

/**
 * Gives each free unit of a drawn raffle to the lowest waiting number that chose its item. A raffle has one lane. Only this class makes its
 * orders, at most one for each entry: gateway, Redis and Postgres each refuse reservations.
 */
@Injectable()
export class PlaceWinnersOrders {
  constructor(
    private readonly database: Database,
    private readonly turns: SaleTurns,
    private readonly purchaseService: PurchaseService,
    private readonly inventory: CheckInventory,
    private readonly gate: SellingGate,
  ) {}

  /**
   * Makes the next orders, or has `skipped` the excluded entries before them. `stopped`: there are units for waiting entries, but selling
   * is stopped, or the raffle is paused or over.
   */
  async run(saleId: string): Promise<'placed' | 'skipped' | 'none' | 'stopped'> {
    const itemIds = await this.wantedItems(saleId);
    if (itemIds.length === 0) return 'none';
    await this.gate.refreshSwitches();
    if (this.gate.holdOf('raffle')) return 'stopped';
    const result = await this.turns.transaction(saleId, async (tx) => {
      const raffle = await lockRaffle(tx, saleId);
      if (!raffle || raffle.isOver || raffle.saleState === 'PAUSED') return 'stopped';
      let hasSkipped = false;
      const orders = await this.purchaseService.placeRaffleOrders(tx, saleId, itemIds, async (work) => {
        const chosen = await this.choose(work, itemIds);
        hasSkipped = chosen === 'skipped';
        return chosen === 'skipped' ? null : chosen;
      });
      // An entry has only one order, so a refused one would cost its chance. But another try would not lower a price.
      const refused = orders.find(({ state, cause }) => state === 'CLOSED' && cause !== 'price-changed');
      if (refused) throw new Error(`the order of a winner of raffle ${saleId} was refused: ${refused.reason}`);
      if (orders.length === 0) return hasSkipped ? 'skipped' : 'none';
      crashPoint('raffle.before-grant-commit');
      return 'placed';
    });
    if (result === 'placed') crashPoint('raffle.after-grant-commit');
    return result;
  }

  /** The items on sale with a free unit and a waiting entry. Most runs find none, and take no lock. */
  private async wantedItems(saleId: string): Promise<string[]> {
    const rows = await this.database.query<{ itemId: string }>(
      `SELECT l.item_id AS "itemId" FROM lane_item l, LATERAL (${nextSql('l', '1', isUnblockedSql)}) AS next
       WHERE l.sale_id = $1 AND l.allotment > l.held + l.sold + l.burned
         AND (SELECT pulled_by IS NULL FROM sale_item WHERE sale_id = $1 AND item_id = l.item_id)`,
      [saleId],
    );
    return rows.map(({ itemId }) => itemId);
  }

  /** Units that the merchant does not really have, or that lack a code, stay free. Their entries wait until these are delivered. */
  private async choose(work: PurchaseWork, itemIds: readonly string[]): Promise<RaffleWinners | 'skipped' | null> {
    const { tx, sale, stock, nowMs } = work;
    // The sale may have ended while this transaction waited for the lane.
    if (nowMs >= sale.closesAtMs || sale.state === 'ENDED' || sale.state === 'WITHDRAWN') return null;
    const free = new Map(itemIds.map((itemId) => [itemId, freeUnits(stock.get(0, itemId))]));
    const units = await this.inventory.existing(work, 0, free);
    if (await passOverExcluded(tx, sale.saleId, units)) return 'skipped';
    const winners = await nextEntries(tx, sale.saleId, units);
    if (winners.length === 0) return null;
    const reservations = winners.map(({ accountId, ipHash, itemId, enteredAt, maxTotal }) => ({
      rid: `${sale.saleId}.${randomBytes(16).toString('base64url')}`,
      accountId,
      ipHash,
      items: [{ itemId, quantity: 1 }],
      number: numberInRedis,
      reservedAtMs: nowMs,
      ...agreementAt(enteredAt, maxTotal),
    }));
    await tx.query(
      `UPDATE raffle_entry e SET rid = n.rid
       FROM (SELECT $1::text AS sale_id, * FROM unnest($2::text[], $3::text[]) AS m (pseudonym, rid) OFFSET 0) AS n
       WHERE e.sale_id = n.sale_id AND e.pseudonym = n.pseudonym`,
      [sale.saleId, texts(winners.map(({ pseudonym }) => pseudonym)), texts(reservations.map(({ rid }) => rid))],
    );
    await passOverBlocked(tx, sale.saleId, winners);
    const mayPassOn = payByOf(sale, nowMs).getTime() < sale.closesAtMs;
    return { reservations, passingOn: mayPassOn ? await stillWanted(tx, sale.saleId, itemIds) : new Set() };
  }
}

/** A blocked entry is out once a higher number has won its item. If it came back later, a higher number would have won before it. */
async function passOverBlocked(tx: Transaction, saleId: string, winners: readonly Winner[]): Promise<void> {
  const highest = new Map(winners.map(({ itemId, number }) => [itemId, number]));
  await tx.query(
    `UPDATE raffle_entry SET out_reason = 'blocked', out_at = clock_ms() WHERE ctid = ANY (ARRAY(
       SELECT passed.ctid FROM (SELECT $1::text AS sale_id, * FROM unnest($2::text[], $3::int[]) AS m (item_id, number) OFFSET 0) AS won,
         LATERAL (SELECT e.ctid FROM raffle_entry e WHERE e.sale_id = won.sale_id AND e.item_id = won.item_id AND ${waitsSql('e')}
           AND e.number < won.number AND e.blocked_until IS NOT NULL ORDER BY e.number OFFSET 0) AS passed))`,
    [saleId, texts([...highest.keys()]), numbers([...highest.values()])],
  );
}

/** Those of the items for which entries still wait. */
async function stillWanted(tx: Transaction, saleId: string, itemIds: readonly string[]): Promise<Set<string>> {
  const rows = await tx.query<{ itemId: string }>(
    `SELECT w.item_id AS "itemId" FROM (SELECT $1::text AS sale_id, unnest($2::text[]) AS item_id OFFSET 0) AS w WHERE ${isWantedSql('w')}`,
    [saleId, texts(itemIds)],
  );
  return new Set(rows.map(({ itemId }) => itemId));
}

/** The lowest waiting numbers for these units, lowest first. */
function nextEntries(tx: Transaction, saleId: string, units: ReadonlyMap<string, number>): Promise<Winner[]> {
  return tx.query<Winner>(
    `SELECT next.pseudonym, next.account_id AS "accountId", next.ip_hash AS "ipHash", next.item_id AS "itemId",
       next.number, next.entered_at AS "enteredAt",
       CASE WHEN next.max_total_item_id = next.item_id THEN next.max_total::float8 END AS "maxTotal"
     FROM (SELECT $1::text AS sale_id, * FROM unnest($2::text[], $3::int[]) AS m (item_id, units) OFFSET 0) AS free,
       LATERAL (${nextSql('free', 'least(free.units, $4)', passesGateSql)}) AS next
     ORDER BY next.number LIMIT $4`,
    [saleId, texts([...units.keys()]), numbers([...units.values()]), ordersAtOnce],
  );
}

const isUnblockedSql = `AND NOT ${isBlockedSql('e')}`;
const passesGateSql = buyerChecksOf('raffle', 'allocation', {
  exclusion: `AND NOT ${isExcludedSql('e', '$1')}`,
  'block-list': isUnblockedSql,
}).join(' ');

/** The next waiting entries for the sale and the item of the row `item` that meet a condition. */
const nextSql = (item: string, limit: string, condition: string): string =>
  `SELECT * FROM raffle_entry e WHERE e.sale_id = ${item}.sale_id AND e.item_id = ${item}.item_id AND ${waitsSql('e')}
   ${condition} ORDER BY e.number LIMIT ${limit}`;
