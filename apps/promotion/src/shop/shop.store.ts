import { Injectable } from '@nestjs/common';
import type { Shop } from '@floodgate/contracts';
import { Database } from '@floodgate/platform';
import { AuditLogStore } from '../audit-log/audit-log.store.js';

/** Stores one profile for each merchant. */
@Injectable()
export class ShopStore {
  constructor(
    private readonly database: Database,
    private readonly auditLog: AuditLogStore,
  ) {}

  async find(merchantId: string): Promise<Shop | null> {
    const [row] = await this.database.query<{ profile: Shop }>('SELECT profile FROM shop WHERE merchant_id = $1', [
      merchantId,
    ]);
    return row?.profile ?? null;
  }

  async save(merchantId: string, shop: Shop, accountId: string): Promise<void> {
    await this.database.transaction(async (tx) => {
      const [before] = await tx.query<{ profile: Record<string, unknown> }>(
        'SELECT profile FROM shop WHERE merchant_id = $1 FOR UPDATE',
        [merchantId],
      );
      await tx.query(
        'INSERT INTO shop (merchant_id, profile) VALUES ($1, $2) ON CONFLICT (merchant_id) DO UPDATE SET profile = excluded.profile',
        [merchantId, JSON.stringify(shop)],
      );
      // An unchanged write marks the merchant's sales as changed, so the next listing of each gateway has them with the new profile.
      await tx.query(
        `UPDATE sale SET merchant_id = merchant_id WHERE id IN (
           SELECT id FROM sale WHERE merchant_id = $1 AND closes_at > clock_timestamp() - interval '2 days' ORDER BY id FOR UPDATE)`,
        [merchantId],
      );
      const entry = { accountId, action: 'save-shop', subject: merchantId };
      await this.auditLog.add(tx, { ...entry, before: before?.profile ?? null, after: { ...shop } });
    });
  }
}
