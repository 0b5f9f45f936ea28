import { accept, authorOf, because, refuse, refuseField, type RequestOf, type ResponseOf } from '@floodgate/contracts';
import { Answers, Database, Outbox } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { AdminActs } from '../../common/admin-acts.js';
import { ExclusionMarks } from '../../queue/edits/exclusion-marks.js';
import { ExclusionSales, noSuchSale } from '../exclusion-sales.js';
import { ExclusionStore, openMax } from '../exclusion.store.js';
import { countEntries } from '../matches-sql.js';
import type { Target } from '../target.js';
import { addCopies, readMissing } from './copies-sql.js';

type Copied = ResponseOf<'copyExclusions'>;

const keyOf = ({ domain, accountIds }: Target): string => JSON.stringify([domain, accountIds]);

/** Carries exclusions over to a merchant's next sale. The copies belong to that sale, and are kept as long as it is. */
@Controller()
export class CopyExclusionsController {
  constructor(
    private readonly database: Database,
    private readonly sales: ExclusionSales,
    private readonly store: ExclusionStore,
    private readonly marks: ExclusionMarks,
    private readonly acts: AdminActs,
    private readonly outbox: Outbox,
  ) {}

  @Answers('copyExclusions')
  async copy({ actor, path: { id: saleId }, body: { fromSaleId } }: RequestOf<'copyExclusions'>): Promise<Copied> {
    const sale = await this.sales.find(actor, saleId, 'sell');
    if (!sale) return noSuchSale();
    if (!(await this.sales.find(actor, fromSaleId, 'sell')))
      return refuseField('/fromSaleId', because('sale-to-copy-not-found', { saleId: fromSaleId }));
    const entries = new Map<string, number>();
    for (const target of await readMissing(this.database, saleId, [fromSaleId]))
      entries.set(keyOf(target), await countEntries(this.database, sale.published, target));

    return this.sales.withLocks(sale, async ({ tx, queue, afterDraw }): Promise<Copied> => {
      const missing = await readMissing(tx, saleId, [fromSaleId]);
      if (missing.length === 0) return accept({ copied: 0 });
      if (afterDraw) return refuse('INVALID_TRANSITION', 'exclusions-copy-too-late', { state: 'OPEN' });
      const open = await this.store.countOpen(tx, saleId);
      const domains = missing.filter(({ domain }) => domain !== null).length;
      const accounts = missing.reduce((sum, { accountIds }) => sum + accountIds.length, 0);
      if (open.domains + domains > openMax.domains || open.accounts + accounts > openMax.accounts)
        return refuseField('/fromSaleId', because('too-many-exclusions', openMax));
      const copies = missing.map((copy) => ({ ...copy, entries: entries.get(keyOf(copy)) ?? 0 }));
      await addCopies(tx, sale, authorOf(actor), copies);
      if (queue && sale.published) await this.marks.refresh(tx, sale.published, null, false);
      await this.outbox.add(tx, 'exclusions.changed', [{ saleId }]);
      const after = { fromSaleId, domains, accounts };
      await this.acts.note(tx, { accountId: actor.accountId, action: 'copy-exclusions', subject: saleId, after });
      return accept({ copied: copies.length });
    });
  }

  @Answers('count-missing-exclusions')
  async count({
    saleId,
    fromSaleIds,
  }: RequestOf<'count-missing-exclusions'>): Promise<ResponseOf<'count-missing-exclusions'>> {
    const bySale = Map.groupBy(await readMissing(this.database, saleId, fromSaleIds), (one) => one.fromSaleId);
    return { sales: [...bySale].map(([id, missing]) => ({ saleId: id, count: missing.length })) };
  }
}
