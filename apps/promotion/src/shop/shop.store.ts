import { Injectable } from '@nestjs/common';
import { InjectRepository } from '@nestjs/typeorm';
import type { Repository } from 'typeorm';
import type { Shop } from '@floodgate/contracts';
import { Database } from '@floodgate/platform';
import { AuditLogStore } from '../audit-log/audit-log.store.js';
import { ShopEntity } from './shop.entity.js';

/** Stores one profile for each merchant. */
@Injectable()
export class ShopStore {
  constructor(
    private readonly database: Database,
    @InjectRepository(ShopEntity) private readonly shops: Repository<ShopEntity>,
    private readonly auditLog: AuditLogStore,
  ) {}

  async find(merchantId: string): Promise<Shop | null> {
    return (await this.shops.findOneBy({ merchantId }))?.profile ?? null;
  }

  async save(merchantId: string, shop: Shop, accountId: string): Promise<void> {
    await this.database.transaction(async (tx) => {
      const shops = tx.with(this.shops);
      const before = await shops.findOne({ where: { merchantId }, lock: { mode: 'pessimistic_write' } });
      await shops.upsert({ merchantId, profile: shop }, ['merchantId']);
      // An unchanged write marks the merchant's sales as changed, so the next listing of each gateway has them with the new profile.
      await tx.query(
        `UPDATE sale SET merchant_id = merchant_id WHERE id IN (
           SELECT id FROM sale WHERE merchant_id = $1 AND closes_at > clock_timestamp() - interval '2 days' ORDER BY id FOR UPDATE)`,
        [merchantId],
      );
      const entry = { accountId, action: 'save-shop', subject: merchantId };
      await this.auditLog.add(tx, { ...entry, before: before && { ...before.profile }, after: { ...shop } });
    });
  }
}
