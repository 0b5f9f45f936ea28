import { accept, type ResponseOf, type RequestOf, type SaleChangesView } from '@floodgate/contracts';
import { Answers, isoTime } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { AuditLogStore } from '../../audit-log/audit-log.store.js';
import { notFound } from '../draft/edit-sale.js';
import type { Sale } from '../sale.js';
import { SaleStore } from '../sale.store.js';
import { maySee } from '../sale-transitions.js';
import { differences } from './proposal-view.js';

/** An approver reads no more of them, and the response must fit into a message. */
const changesMax = 1_000;
const charactersMax = 300;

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
        ...changes(earlierVersion(sale, rejected.fields), sale),
      });
    const original = sale.copiedFrom === undefined ? null : await this.sales.find(sale.copiedFrom);
    if (!original || !maySee(original, actor)) return accept({ since: null, changes: [], more: 0 });
    const { id, title, createdAtMs } = original;
    return accept({
      since: { kind: 'copied', saleId: id, title, at: isoTime(createdAtMs) },
      ...changes(counted(original), sale),
    });
  }
}

function changes(before: Sale, after: Sale): Pick<SaleChangesView, 'changes' | 'more'> {
  const all = differences(before, counted(after));
  const shown = all.slice(0, changesMax).map((one) => ({ ...one, from: shortened(one.from), to: shortened(one.to) }));
  return { changes: shown, more: all.length - shown.length };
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

/** The audit log has only the number of the accounts, so that is all that can be compared. */
const counted = (sale: Sale): Sale =>
  ({ ...sale, audience: sale.audience && { accounts: sale.audience.accounts.length } }) as unknown as Sale;

const withoutCodes = (audience: Sale['audience']) => audience && { accounts: audience.accounts };

const shortened = (value: unknown): unknown =>
  typeof value === 'string' && value.length > charactersMax ? `${value.slice(0, charactersMax)} …` : value;
