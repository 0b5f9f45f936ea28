import {
  stockAccount,
  stockChangeId,
  type Allotment,
  type ChangedItem,
  type StockChangeView,
  type SyncRow,
  type TakeBack,
} from '@floodgate/contracts';
import { Database, numbers, storableJson, texts, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { redisAllotmentSql } from '../ledger/redis-allotments.js';

/**
 * `ASKED`: Redis may hold the units. `REFUSED`: nothing is held, and the key can be used again. `BOOKED` and `REJECTED`
 * are final.
 */
type StockChangeState = 'ASKED' | 'REFUSED' | 'BOOKED' | 'REJECTED';

/** One change by an operator: `delta` above 0 adds units, below 0 removes them. */
export interface StockChange {
  saleId: string;
  rid: string;
  lane: number;
  itemId: string;
  delta: number;
  accountId: string;
  reason: string;
  state: StockChangeState;
  answer: StockChangeView | null;
}

export type NewStockChange = Omit<StockChange, 'state' | 'answer'> & {
  /** The sale has planned these units from the beginning. */
  isWave?: boolean | undefined;
  /** The session of the same activity that the units come from, or go to. */
  otherSaleId?: string | undefined;
};

/** The reservation in Redis that holds the units to remove. */
export interface TakenInRedis {
  number: number;
  reservedAtMs: number;
}

export interface ItemForChange {
  ridSecret: string;
  lanes: number;
  /** The lane with the most free units. */
  fullestLane: number;
  isPulled: boolean;
}

type ItemFacts = Omit<StockChangeView, 'delta' | 'available' | 'itemId'>;

/** An item after a change. Its quota is the one that the sale shows, which includes waves that are still to come. */
type ChangedQuota = ItemFacts & Required<Pick<ChangedItem, 'wavesAddedAtMs' | 'received'>>;

const changeSql = `SELECT sale_id AS "saleId", rid, lane, item_id AS "itemId", delta, account_id AS "accountId", reason, state, answer
  FROM stock_change WHERE sale_id = $1 AND rid = $2`;

export const changeId = (saleId: string, itemId: string, ridSecret: string, accountId: string, key: string): string =>
  stockChangeId(saleId, ridSecret, itemId, accountId, key);

/** Changes of stock, one row per idempotency key. */
@Injectable()
export class StockChangeStore {
  constructor(private readonly database: Database) {}

  /** Null if this service does not have the sale, or if the sale does not have the item. */
  async item(saleId: string, itemId: string): Promise<ItemForChange | null> {
    const rows = await this.database.query<ItemForChange>(
      `SELECT s.rid_secret AS "ridSecret", s.lanes, l.lane AS "fullestLane", i.pulled_by IS NOT NULL AS "isPulled"
       FROM sale s JOIN sale_item i USING (sale_id) JOIN lane_item l USING (sale_id, item_id)
       WHERE s.sale_id = $1 AND l.item_id = $2 ORDER BY l.allotment - l.held - l.sold - l.burned DESC, l.lane LIMIT 1`,
      [saleId, itemId],
    );
    return rows[0] ?? null;
  }

  async find(from: Database | Transaction, saleId: string, rid: string): Promise<StockChange | null> {
    const [row] = await from.query<StockChange>(changeSql, [saleId, rid]);
    return row ?? null;
  }

  /** The changes that are not stored yet. The caller has locked the sale's lanes. */
  async unknown(tx: Transaction, saleId: string, changes: readonly NewStockChange[]): Promise<NewStockChange[]> {
    const rows = await tx.query<{ rid: string }>(
      'SELECT rid FROM stock_change WHERE sale_id = $1 AND rid = ANY ($2::text[])',
      [saleId, texts(changes.map(({ rid }) => rid))],
    );
    const stored = new Set(rows.map(({ rid }) => rid));
    return changes.filter(({ rid }) => !stored.has(rid));
  }

  /** Locks the row. Call it after locking lanes, stock rows and inventory rows. */
  async lock(tx: Transaction, saleId: string, rid: string): Promise<StockChange | null> {
    const [row] = await tx.query<StockChange>(`${changeSql} FOR UPDATE`, [saleId, rid]);
    return row ?? null;
  }

  /**
   * Stores a change before the request to Redis. A refused change can be asked again, also with another number of
   * units. Returns the stored row.
   */
  async request(change: NewStockChange): Promise<StockChange> {
    return this.database.transaction(async (tx) => {
      await this.write(tx, change);
      return (await this.find(tx, change.saleId, change.rid))!;
    });
  }

  /** Stores a change like {@link request}, but in a transaction that also decides the change. */
  async write(tx: Transaction, change: NewStockChange): Promise<void> {
    await tx.query(
      `INSERT INTO stock_change AS c (sale_id, rid, lane, item_id, delta, account_id, reason, other_sale_id, state)
       VALUES ($1, $2, $3, $4, $5, $6, $7, $8, 'ASKED')
       ON CONFLICT (sale_id, rid) DO UPDATE SET state = 'ASKED', lane = excluded.lane, delta = excluded.delta,
         reason = excluded.reason, asked_at = clock_timestamp()
       WHERE c.state = 'REFUSED'`,
      [
        change.saleId,
        change.rid,
        change.lane,
        change.itemId,
        change.delta,
        change.accountId,
        change.reason,
        change.otherSaleId ?? null,
      ],
    );
  }

  /**
   * Redis holds nothing for this change, so the key can be used again. Does nothing if the change was decided
   * meanwhile.
   */
  async refuse(saleId: string, rid: string): Promise<void> {
    await this.database.query(
      `UPDATE stock_change SET state = 'REFUSED' WHERE sale_id = $1 AND rid = $2 AND state = 'ASKED'`,
      [saleId, rid],
    );
  }

  /** Stores the final result. `delta` becomes the number of units that Redis held. */
  async decide(
    tx: Transaction,
    change: NewStockChange,
    outcome: { state: 'BOOKED' | 'REJECTED'; answer: StockChangeView | null; taken: TakenInRedis | null },
  ): Promise<void> {
    await tx.query(
      `UPDATE stock_change SET state = $3, delta = $4, answer = $5, number = $6, reserved_at = $7,
         decided_at = clock_timestamp() WHERE sale_id = $1 AND rid = $2`,
      [
        change.saleId,
        change.rid,
        outcome.state,
        change.delta,
        outcome.answer && JSON.stringify(outcome.answer),
        outcome.taken?.number ?? 0,
        outcome.taken ? new Date(outcome.taken.reservedAtMs) : null,
      ],
    );
  }

  /** Stores changes as booked, whether or not they were written before. */
  async book(tx: Transaction, changes: readonly (NewStockChange & { answer: StockChangeView })[]): Promise<void> {
    await tx.query(
      `INSERT INTO stock_change (sale_id, rid, lane, item_id, delta, account_id, reason, other_sale_id, answer, state, decided_at)
       SELECT *, 'BOOKED', clock_timestamp() FROM json_to_recordset($1) AS n ("saleId" text, rid text, lane int, "itemId" text,
         delta int, "accountId" text, reason text, "otherSaleId" text, answer jsonb)
       ON CONFLICT (sale_id, rid) DO UPDATE SET state = 'BOOKED', answer = excluded.answer, decided_at = excluded.decided_at`,
      [storableJson(changes)],
    );
  }

  /** Stores units that move to another lane. The result is final at once, because no operator waits for a response. */
  async addTransfer(
    tx: Transaction,
    { saleId, lane }: Pick<StockChange, 'saleId' | 'lane'>,
    { rid, toLane, itemId, quantity, number, reservedAtMs }: TakeBack & { toLane: number },
    state: 'BOOKED' | 'REJECTED',
  ): Promise<void> {
    await tx.query(
      `INSERT INTO stock_change (sale_id, rid, lane, to_lane, item_id, delta, account_id, reason, state, number, reserved_at, decided_at)
       VALUES ($1, $2, $3, $4, $5, $6, 'platform', 'another lane had none left', $7, $8, $9, clock_timestamp())`,
      [saleId, rid, lane, toLane, itemId, -quantity, state, number, new Date(reservedAtMs)],
    );
  }

  /**
   * Changes the quotas of different items of one sale. A wave's units move from the planned ones to those on sale.
   * @returns the items by id
   */
  async moveQuotas(
    tx: Transaction,
    saleId: string,
    changes: readonly NewStockChange[],
    atMs: number,
  ): Promise<Map<string, ChangedQuota>> {
    // The sale's id comes from the subquery, so that Postgres looks up each item by its key.
    const items = await tx.query<ChangedQuota>(
      `UPDATE sale_item i SET quota = i.quota + c.delta, received = i.received + c.received, stock_version = i.stock_version + 1,
         later_units = i.later_units - CASE WHEN c.is_wave THEN c.delta ELSE 0 END,
         waves_added_at_ms = CASE WHEN c.is_wave THEN i.waves_added_at_ms || $2::float8 ELSE i.waves_added_at_ms END
       FROM (SELECT $1::text AS sale_id, (SELECT currency FROM sale WHERE sale_id = $1) AS currency, *
         FROM unnest($3::text[], $4::int[], $5::int[], $6::boolean[]) AS n (item_id, delta, received, is_wave) OFFSET 0) AS c
       WHERE i.sale_id = c.sale_id AND i.item_id = c.item_id
       RETURNING i.item_id AS id, i.sku_id AS "skuId", i.title, i.image_url AS "imageUrl", i.kind,
         i.quota + i.later_units AS quota, i.per_account AS "perAccount", i.stock_version AS "stockVersion",
         i.waves_added_at_ms AS "wavesAddedAtMs", i.received, json_build_object('amount', i.price, 'currency', c.currency) AS price,
         CASE WHEN i.list_price IS NOT NULL THEN json_build_object('amount', i.list_price, 'currency', c.currency) END AS "listPrice"`,
      [
        saleId,
        atMs,
        texts(changes.map(({ itemId }) => itemId)),
        numbers(changes.map(({ delta }) => delta)),
        numbers(changes.map(({ delta, otherSaleId }) => (otherSaleId ? Math.max(0, delta) : 0))),
        changes.map(({ isWave = false }) => isWave),
      ],
    );
    return new Map(items.map((item) => [item.id, item]));
  }

  /** The units that have gone to later sessions, by item. */
  async passedOn(tx: Transaction, saleId: string): Promise<Map<string, number>> {
    const rows = await tx.query<{ itemId: string; units: number }>(
      `SELECT item_id AS "itemId", -sum(delta)::int AS units FROM stock_change
       WHERE sale_id = $1 AND other_sale_id IS NOT NULL AND delta < 0 GROUP BY 1`,
      [saleId],
    );
    return new Map(rows.map(({ itemId, units }) => [itemId, units]));
  }

  /** The allotments of items in one lane for Redis, as this transaction leaves them. */
  allotments(tx: Transaction, saleId: string, lane: number, itemIds: readonly string[]): Promise<Allotment[]> {
    return tx.query<Allotment>(
      `SELECT found.* FROM unnest($3::text[]) AS wanted (item_id) CROSS JOIN LATERAL (
         SELECT item_id AS "itemId", allotment_version AS version, ${redisAllotmentSql('l')} AS allotment
         FROM lane_item l WHERE sale_id = $1 AND lane = $2 AND item_id = wanted.item_id OFFSET 0) AS found`,
      [saleId, lane, texts(itemIds)],
    );
  }

  async allotment(tx: Transaction, saleId: string, lane: number, itemId: string): Promise<Allotment> {
    return (await this.allotments(tx, saleId, lane, [itemId]))[0]!;
  }
}

/** Creates the row with which Redis releases the units that it held for a change, after the change was decided. */
export function takeBackRow(
  rid: string,
  itemId: string,
  quantity: number,
  { number, reservedAtMs }: TakenInRedis,
): SyncRow {
  return {
    rid,
    accountId: stockAccount,
    ipHash: '',
    items: [{ itemId, quantity }],
    number,
    reservedAtMs,
    version: 1,
    holds: false,
    settled: true,
  };
}
