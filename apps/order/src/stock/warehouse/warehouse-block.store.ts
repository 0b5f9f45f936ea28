import { randomUUID } from 'node:crypto';
import { Database, stateIs, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';

/** Two merchants may use the same SKU for different things. */
export interface OwnedSku {
  merchantId: string;
  skuId: string;
}

/**
 * Units of one SKU that we request from the outside warehouse, or give back. The id stays the same when the request is
 * repeated.
 */
export interface WarehouseBlock extends OwnedSku {
  operationId: string;
  kind: 'take' | 'put-back';
  units: number;
  attempts: number;
}

/** Retries never stop: without a response we cannot know whether the units were granted. */
const backOffSql = `least(interval '250 milliseconds' * power(2, least(attempts, 10)), interval '30 seconds')`;

/** Requests to the outside warehouse. Each is repeated until it is answered. */
@Injectable()
export class WarehouseBlockStore {
  constructor(private readonly database: Database) {}

  async add(
    tx: Transaction,
    { merchantId, skuId }: OwnedSku,
    kind: WarehouseBlock['kind'],
    units: number,
  ): Promise<void> {
    await tx.query(
      'INSERT INTO warehouse_block (operation_id, kind, merchant_id, sku_id, units) VALUES ($1, $2, $3, $4, $5)',
      [randomUUID(), kind, merchantId, skuId, units],
    );
  }

  /**
   * Requests that are due, oldest first. Two instances may send the same request; the warehouse carries it out once,
   * because the id is the same.
   */
  async due(limit: number): Promise<WarehouseBlock[]> {
    return this.database.query<WarehouseBlock>(
      `SELECT operation_id AS "operationId", kind, merchant_id AS "merchantId", sku_id AS "skuId", units, attempts FROM warehouse_block
       WHERE state = 'WAITING' AND next_attempt_at <= statement_timestamp() ORDER BY next_attempt_at, operation_id LIMIT $1`,
      [limit],
    );
  }

  /** Stores the response once, and adds the granted units to the count in the same transaction. */
  async settle({ operationId, kind, merchantId, skuId }: WarehouseBlock, granted: number): Promise<void> {
    await this.database.transaction(async (tx) => {
      await tx.query('SELECT FROM stock_count WHERE merchant_id = $1 AND sku_id = $2 FOR UPDATE', [merchantId, skuId]);
      const rows = await tx.query(
        `UPDATE warehouse_block SET state = 'DONE', granted = $2, done_at = clock_timestamp()
         WHERE operation_id = $1 AND ${stateIs('state', 'WAITING')} RETURNING 1`,
        [operationId, granted],
      );
      if (rows.length > 0 && kind === 'take') await this.changeCount(tx, { merchantId, skuId }, granted);
    });
  }

  async later(block: WarehouseBlock, error: string): Promise<void> {
    await this.database.query(
      `UPDATE warehouse_block SET attempts = attempts + 1, last_error = $2, next_attempt_at = clock_timestamp() + ${backOffSql}
       WHERE operation_id = $1 AND ${stateIs('state', 'WAITING')}`,
      [block.operationId, error],
    );
  }

  /** The units that are requested and not granted yet, by SKU. */
  async requested(
    from: Transaction | Database,
    merchantId: string,
    skuIds: readonly string[],
  ): Promise<Map<string, number>> {
    const rows = await from.query<{ skuId: string; units: number }>(
      `SELECT sku_id AS "skuId", sum(units)::float8 AS units FROM warehouse_block
       WHERE merchant_id = $1 AND sku_id = ANY($2) AND state = 'WAITING' AND kind = 'take' GROUP BY sku_id`,
      [merchantId, skuIds],
    );
    return new Map(rows.map(({ skuId, units }) => [skuId, units]));
  }

  /**
   * Gives units that no sale needs back to the outside warehouse, but no more than it has granted. Units that an
   * operator has counted stay here.
   */
  async giveBack(tx: Transaction, sku: OwnedSku, units: number): Promise<void> {
    const [granted] = await tx.query<{ units: number }>(
      `SELECT coalesce(sum(CASE kind WHEN 'take' THEN granted ELSE -units END), 0)::float8 AS units FROM warehouse_block
       WHERE merchant_id = $1 AND sku_id = $2`,
      [sku.merchantId, sku.skuId],
    );
    const returned = Math.min(units, granted!.units);
    if (returned <= 0) return;
    await this.changeCount(tx, sku, -returned);
    await this.add(tx, sku, 'put-back', returned);
  }

  private async changeCount(tx: Transaction, { merchantId, skuId }: OwnedSku, delta: number): Promise<void> {
    await tx.query(
      'UPDATE stock_count SET units = units + $3, updated_at = clock_timestamp() WHERE merchant_id = $1 AND sku_id = $2',
      [merchantId, skuId, delta],
    );
  }
}
