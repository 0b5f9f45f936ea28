import { Injectable } from '@nestjs/common';
import { InjectRepository } from '@nestjs/typeorm';
import { MoreThan } from 'typeorm';
import { unusedPictureDays } from '@floodgate/contracts';
import { Database, Job } from '@floodgate/platform';
import { SaleEntity } from '../sale/sale.entity.js';
import { saleOf, type SaleRepository } from '../sale/sale-rows.js';
import { SaleDefaultsStore } from '../shop/sale-defaults.store.js';
import { ShopStore } from '../shop/shop.store.js';
import { markUsed, namesOf, usesOfDefaults, usesOfSale, usesOfShop } from '../sale/picture-use.js';

/** A sale may have thousands of items, and a picture megabytes. */
const rowsPerStatement = 20;

/** Removes the pictures that no sale, sale default or profile has named for {@link unusedPictureDays}. */
@Injectable()
export class UnusedPicturesJob {
  constructor(
    private readonly database: Database,
    @InjectRepository(SaleEntity) private readonly sales: SaleRepository,
    private readonly shops: ShopStore,
    private readonly defaults: SaleDefaultsStore,
  ) {}

  @Job({ name: 'remove-unused-pictures', everyMs: 3_600_000 })
  async run(stopping: AbortSignal): Promise<void> {
    const due = await this.database.query<{ merchantId: string; usedBefore: Date }>(
      `SELECT DISTINCT merchant_id AS "merchantId", now() - make_interval(days => $1) AS "usedBefore"
       FROM picture WHERE used_at < now() - make_interval(days => $1)`,
      [unusedPictureDays],
    );
    for (const { merchantId, usedBefore } of due) {
      // Used pictures get a new time, so a merchant's sales are read about once in the period, and not each hour.
      await markUsed(this.database, merchantId, namesOf(usesOfShop(await this.shops.find(merchantId))));
      await markUsed(this.database, merchantId, namesOf(usesOfDefaults(await this.defaults.find(merchantId))));
      await this.markSales(merchantId, stopping);
      await this.remove(merchantId, usedBefore, stopping);
    }
  }

  private async markSales(merchantId: string, stopping: AbortSignal): Promise<void> {
    for (let after = 0; !stopping.aborted;) {
      const where = { merchantId, position: MoreThan(after) };
      const rows = await this.sales.find({ where, order: { position: 'ASC' }, take: rowsPerStatement });
      if (rows.length === 0) return;
      await markUsed(this.database, merchantId, namesOf(rows.map(saleOf).flatMap(usesOfSale)));
      after = rows.at(-1)!.position;
    }
  }

  /** Skips locked pictures: a transaction is about to use them. */
  private async remove(merchantId: string, usedBefore: Date, stopping: AbortSignal): Promise<void> {
    while (!stopping.aborted) {
      const removed = await this.database.query(
        `DELETE FROM picture WHERE merchant_id = $1 AND name = ANY (ARRAY(
           SELECT name FROM picture WHERE merchant_id = $1 AND used_at < $2 LIMIT ${rowsPerStatement} FOR UPDATE SKIP LOCKED))
         RETURNING 1`,
        [merchantId, usedBefore],
      );
      if (removed.length < rowsPerStatement) return;
    }
  }
}
