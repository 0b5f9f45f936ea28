import type { ChangedItem } from '@floodgate/contracts';
import { Consume, Database, type DeliveryOf } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { InjectRepository } from '@nestjs/typeorm';
import { AuditLogStore } from '../audit-log/audit-log.store.js';
import { idOfItem, type SaleItem } from './sale.js';
import { SaleEntity } from './sale.entity.js';
import { lockSale, type SaleRepository } from './sale-rows.js';

/**
 * Stores changes of a sale's stock, whether from staff, a wave or another session: updates the quotas and `pulled` marks that the
 * API shows, and adds one entry to the audit log.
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
      const changed = new Map(change.items.map((item) => [item.itemId, item]));
      const newer = sale.items.map((item) => withStock(item, changed.get(idOfItem(sale, item))));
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
          before: logged(change.items.map((item) => stockOf(item, item.quotaBefore, item.stockVersion - 1))),
          after: logged(change.items.map((item) => stockOf(item, item.quota, item.stockVersion))),
        },
        tx,
      );
    });
  }
}

function withStock(item: SaleItem, change: ChangedItem | undefined): SaleItem {
  if (!change || change.stockVersion <= (item.stockVersion ?? 0)) return item;
  const { quota, stockVersion, wavesAddedAtMs, received, passedOn, pulled } = change;
  return {
    ...item,
    quota,
    stockVersion,
    pulled,
    ...(wavesAddedAtMs ? { wavesAddedAtMs } : {}),
    ...(received ? { received } : {}),
    ...(passedOn ? { passedOn } : {}),
  };
}

const stockOf = ({ itemId }: ChangedItem, quota: number, stockVersion: number) => ({ itemId, quota, stockVersion });

const logged = (stocks: readonly object[]) => (stocks.length === 1 ? { stock: stocks[0] } : { stocks });
