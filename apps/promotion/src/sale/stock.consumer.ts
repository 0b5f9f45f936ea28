import type { MessageBody } from '@floodgate/contracts';
import { Consume, Database, type DeliveryOf } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { InjectRepository } from '@nestjs/typeorm';
import { AuditLogStore } from '../audit-log/audit-log.store.js';
import { idOfItem } from './sale.js';
import { SaleEntity } from './sale.entity.js';
import { lockSale, type SaleRepository } from './sale-rows.js';

/**
 * Stores changes of a sale's stock, by staff or because a wave has come: updates the quota and the mark `pulled` that the API shows, and adds
 * an entry to the audit log.
 */
@Controller()
export class StockConsumer {
  constructor(
    private readonly database: Database,
    @InjectRepository(SaleEntity) private readonly rows: SaleRepository,
    private readonly auditLog: AuditLogStore,
  ) {}

  /** Messages may be repeated or out of order. Each change is logged once, and the quota of the highest version applies. */
  @Consume('promotion.note-stock')
  async note([message]: DeliveryOf<'promotion.note-stock'>[]): Promise<void> {
    const change = message!.body;
    await this.database.transaction(async (tx) => {
      const sale = await lockSale(tx.with(this.rows), change.saleId);
      if (!sale) throw new Error(`stock of the unknown sale ${change.saleId} has changed`);
      const newer = sale.items.map((item) =>
        idOfItem(sale, item) === change.itemId && change.stockVersion > (item.stockVersion ?? 0)
          ? {
              ...item,
              quota: change.quota,
              stockVersion: change.stockVersion,
              pulled: change.pulled,
              ...(change.wavesAddedAtMs ? { wavesAddedAtMs: change.wavesAddedAtMs } : {}),
              ...(change.received ? { received: change.received } : {}),
              ...(change.passedOn ? { passedOn: change.passedOn } : {}),
            }
          : item,
      );
      // The sale's version does not change, because its approved fields are unchanged. Services that read the quota compare `stockVersion`.
      await tx.with(this.rows).update(sale.id, { items: newer, updatedAtMs: Math.max(sale.updatedAtMs, change.atMs) });
      await this.auditLog.addOnce(
        {
          sourceId: change.changeId,
          atMs: change.atMs,
          accountId: change.accountId,
          action: change.action ?? 'change-stock',
          subject: change.saleId,
          reason: change.reason,
          before: stockOf(change, change.quotaBefore, change.stockVersion - 1),
          after: stockOf(change, change.quota, change.stockVersion),
        },
        tx,
      );
    });
  }
}

const stockOf = ({ itemId }: MessageBody<'stock.changed'>, quota: number, stockVersion: number) => ({
  stock: { itemId, quota, stockVersion },
});
