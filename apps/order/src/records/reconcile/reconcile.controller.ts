import { accept, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { noSuchSale } from '../../stock/sale/sale.store.js';
import { AuditSale } from './audit-sale.js';
import { ReconcileSale } from './reconcile-sale.js';
import { SaleMessages } from './sale-messages.js';
import { SyncRowStore } from './sync-row.store.js';

/** Answers questions about Postgres's records, for the rebuild of a lane and for auditors. */
@Controller()
export class ReconcileController {
  constructor(
    private readonly auditSale: AuditSale,
    private readonly reconcileSale: ReconcileSale,
    private readonly rows: SyncRowStore,
    private readonly messages: SaleMessages,
  ) {}

  @Answers('auditSale')
  async audit({ path: { id: saleId } }: RequestOf<'auditSale'>): Promise<ResponseOf<'auditSale'>> {
    const audit = await this.auditSale.audit(saleId);
    return audit ? accept(audit) : noSuchSale();
  }

  @Answers('reconcile-sale')
  reconcile({ saleId, fix }: RequestOf<'reconcile-sale'>): Promise<ResponseOf<'reconcile-sale'>> {
    return fix
      ? this.reconcileSale.fix(saleId, { accountId: fix.actor.accountId, reason: fix.reason })
      : this.reconcileSale.list(saleId);
  }

  @Answers('read-rows')
  readRows({ saleId, lane, after, limit }: RequestOf<'read-rows'>): Promise<ResponseOf<'read-rows'>> {
    return this.rows.page(saleId, lane, after, limit);
  }

  /**
   * Counts the reservations of buyers and operators that are queued, but not yet decided in Postgres. If a rebuilt lane
   * sold before their decision, their units would be promised twice.
   */
  @Answers('count-unjudged')
  countUndecided({ saleId }: RequestOf<'count-unjudged'>): Promise<ResponseOf<'count-unjudged'>> {
    return this.messages.undecided(saleId);
  }
}
