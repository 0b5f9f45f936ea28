import { Module, type DynamicModule } from '@nestjs/common';
import { AdminActs } from '../common/admin-acts.js';
import type { Config } from '../config.js';
import { archiveAfterMsToken, ArchiveJob } from './archive/archive.job.js';
import { CodeSearch } from './documents/code-search.js';
import { DescribeOrdersController } from './documents/describe-orders.controller.js';
import { OrderLoad } from './documents/order-load.js';
import { OrderDocumentStore } from './documents/order-document.store.js';
import { SoldOrdersController } from './documents/sold-orders.controller.js';
import { SoldOrdersStore } from './documents/sold-orders.store.js';
import { UnpaidOrdersStore } from './documents/unpaid-orders.store.js';
import { EntryOutcomes } from './entrants/entry-outcomes.js';
import { OverviewController } from './overview/overview.controller.js';
import { Prospects } from './overview/prospects.js';
import { SaleOverviews } from './overview/sale-overviews.js';
import { PersonController } from './person/person.controller.js';
import { PersonStore } from './person/person.store.js';
import { ExportStore } from './proof/export.store.js';
import { LongTaskStore } from './proof/long-task/long-task.store.js';
import { LongTasks } from './proof/long-task/long-tasks.js';
import { ProofController } from './proof/proof.controller.js';
import { SaleExporter } from './proof/sale-exporter.js';
import { SealStore } from './proof/seal.store.js';
import { SealTimer } from './proof/seal-timer.js';
import { PurgeSale } from './purge/purge-sale.js';
import { PurgeJob } from './purge/purge.job.js';
import { PurgeStore } from './purge/purge.store.js';
import { PurgedRowsStore } from './purge/purged-rows.store.js';
import { QueueRetentionJob } from './purge/queue-retention.job.js';
import { ArchiveStore } from './reconcile/archive.store.js';
import { AuditSale } from './reconcile/audit-sale.js';
import { DifferenceRepairer } from './reconcile/difference-repairer.js';
import { DriftJob } from './reconcile/drift.job.js';
import { FreeStockJob } from './reconcile/free-stock.job.js';
import { HandOverStockController } from './selling-end/hand-over-stock.controller.js';
import { SellingEnd } from './selling-end/selling-end.js';
import { PostgresRecordsStore } from './reconcile/postgres-records.store.js';
import { ReconcileSale } from './reconcile/reconcile-sale.js';
import { ReconcileController } from './reconcile/reconcile.controller.js';
import { RedisRecordsClient } from './reconcile/redis-records.client.js';
import { SaleMessages } from './reconcile/sale-messages.js';
import { SyncRowStore } from './reconcile/sync-row.store.js';
import { ReportController } from './report/report.controller.js';
import { ReportStore } from './report/report.store.js';
import { AttemptTallyStore } from './report/attempt-tally.store.js';
import { ResultController } from './result/result.controller.js';
import { SaleTotals } from './result/sale-totals.js';
import { SessionBuyersController } from './sessions/session-buyers.controller.js';
import { SessionBuyersStore } from './sessions/session-buyers.store.js';
import { Standby, standbyUrlToken } from './standby/standby.js';
import { LookUpEntrantController } from './timeline/look-up-entrant.controller.js';
import { PersonTimelines } from './timeline/person-timelines.js';
import { TimelineController } from './timeline/timeline.controller.js';
import { TimelineStore } from './timeline/timeline.store.js';
import { ExplainRankController } from './entrants/explain-rank.controller.js';

export type RecordsConfig = Partial<Pick<Config, 'ARCHIVE_AFTER_HOURS' | 'DATABASE_STANDBY_URL'>>;

/** What is kept about a sale: comparison with Redis, archive, proof, export and purge. */
@Module({
  controllers: [
    DescribeOrdersController,
    SoldOrdersController,
    OverviewController,
    HandOverStockController,
    PersonController,
    ProofController,
    PurgeSale,
    ReconcileController,
    ReportController,
    ResultController,
    SessionBuyersController,
    TimelineController,
    LookUpEntrantController,
    ExplainRankController,
  ],
  providers: [
    ArchiveJob,
    CodeSearch,
    OrderDocumentStore,
    OrderLoad,
    SoldOrdersStore,
    UnpaidOrdersStore,
    EntryOutcomes,
    Prospects,
    SaleOverviews,
    PersonStore,
    ExportStore,
    LongTasks,
    LongTaskStore,
    SaleExporter,
    SealStore,
    SealTimer,
    PurgeJob,
    QueueRetentionJob,
    PurgeStore,
    PurgedRowsStore,
    ArchiveStore,
    AuditSale,
    DifferenceRepairer,
    DriftJob,
    FreeStockJob,
    SellingEnd,
    PostgresRecordsStore,
    ReconcileSale,
    RedisRecordsClient,
    SaleMessages,
    SyncRowStore,
    ReportStore,
    AttemptTallyStore,
    SaleTotals,
    SessionBuyersStore,
    Standby,
    TimelineStore,
    PersonTimelines,
    AdminActs,
  ],
})
export class RecordsModule {
  static with(imports: DynamicModule[], config: RecordsConfig): DynamicModule {
    return {
      module: RecordsModule,
      imports,
      providers: [
        { provide: archiveAfterMsToken, useValue: (config.ARCHIVE_AFTER_HOURS ?? 24) * 3_600_000 },
        { provide: standbyUrlToken, useValue: config.DATABASE_STANDBY_URL ?? null },
      ],
    };
  }
}
