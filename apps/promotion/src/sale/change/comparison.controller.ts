import { accept, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers, isoTime } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { AuditLogStore } from '../../audit-log/audit-log.store.js';
import { notFound } from '../draft/edit-sale.js';
import type { Sale } from '../sale.js';
import { SaleStore } from '../sale.store.js';
import { maySee } from '../sale-transitions.js';
import { changeList, counted } from './change-list.js';

/** Tells approvers what they have not seen yet: what differs from the version that was rejected, or from the sale that was copied. */
@Controller()
export class ComparisonController {
  constructor(
    private readonly sales: SaleStore,
    private readonly auditLog: AuditLogStore,
  ) {}

  /** Refuses with `NOT_FOUND` if the actor may not see the sale. */
  @Answers('getSaleChanges')
  async compare({ actor, path: { id: saleId } }: RequestOf<'getSaleChanges'>): Promise<ResponseOf<'getSaleChanges'>> {
    const sale = await this.sales.find(saleId);
    if (!sale || !maySee(sale, actor)) return notFound();
    const rejected = await this.auditLog.since(saleId, 'reject');
    if (rejected)
      return accept({
        since: {
          kind: 'rejected',
          saleId,
          title: sale.title,
          at: isoTime(rejected.at.getTime()),
          ...(rejected.reason === null ? {} : { reason: rejected.reason }),
        },
        ...changeList(earlierVersion(sale, rejected.fields), counted(sale)),
      });
    const original = sale.copiedFrom === undefined ? null : await this.sales.find(sale.copiedFrom);
    if (!original || !maySee(original, actor)) return accept({ since: null, changes: [], more: 0 });
    const { id, title, createdAtMs } = original;
    return accept({
      since: { kind: 'copied', saleId: id, title, at: isoTime(createdAtMs) },
      ...changeList(counted(original), counted(sale)),
    });
  }
}

/** @param fields earlier values, as the audit log has them */
function earlierVersion(sale: Sale, fields: Record<string, unknown>): Sale {
  const { opensAt, closesAt, audience, ...others } = fields;
  return {
    ...counted(sale),
    ...others,
    ...(opensAt ? { opensAtMs: Date.parse(opensAt as string) } : {}),
    ...(closesAt ? { closesAtMs: Date.parse(closesAt as string) } : {}),
    ...(audience === undefined ? {} : { audience: audience && withoutCodes(audience as Sale['audience']) }),
  } as Sale;
}

const withoutCodes = (audience: Sale['audience']) => audience && { accounts: audience.accounts };
