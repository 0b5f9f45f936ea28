import type { Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { InjectRepository } from '@nestjs/typeorm';
import { IsNull, Not } from 'typeorm';
import { SaleEntity } from '../sale.entity.js';
import { findSales, type SaleRepository } from '../sale-rows.js';
import type { StockHolders } from './shared-stock.js';

/** Finds the sales that sell from one stock, by the ID of its source. */
@Injectable()
export class StockHoldersStore {
  constructor(@InjectRepository(SaleEntity) private readonly rows: SaleRepository) {}

  find(sourceId: string): Promise<StockHolders> {
    return holdersOf(this.rows, sourceId);
  }

  /** No other copy can take from this stock until the transaction ends. */
  async lock(tx: Transaction, sourceId: string): Promise<StockHolders> {
    await tx.query('SELECT pg_advisory_xact_lock(hashtextextended($1, 0))', [`stock of ${sourceId}`]);
    return holdersOf(tx.with(this.rows), sourceId);
  }
}

async function holdersOf(rows: SaleRepository, sourceId: string): Promise<StockHolders> {
  const sales = await findSales(rows, {
    where: [
      { id: sourceId, purgedAtMs: IsNull() },
      { stockOf: sourceId, takenStock: Not(IsNull()) },
    ],
    order: { position: 'ASC' },
  });
  return { source: sales.find(({ id }) => id === sourceId), takers: sales.filter(({ id }) => id !== sourceId) };
}
