import { Module, type DynamicModule } from '@nestjs/common';
import { AdminActs } from '../common/admin-acts.js';
import { CopyExclusionsController } from './copies/copy-exclusions.controller.js';
import { ExclusionSales } from './exclusion-sales.js';
import { ExclusionController } from './exclusion.controller.js';
import { ExclusionStore } from './exclusion.store.js';
import { Exclusions } from './exclusions.js';
import { EntrantGroupsController } from './groups/entrant-groups.controller.js';
import { EntrantGroups } from './groups/entrant-groups.js';
import { CancelUnpaidJob } from './unpaid/cancel-unpaid.job.js';

const exported = [Exclusions, ExclusionStore];

/** Lets merchants find suspicious groups of entrants, and exclude accounts or email domains from a queue or raffle. */
@Module({
  controllers: [ExclusionController, CopyExclusionsController, EntrantGroupsController],
  providers: [...exported, ExclusionSales, CancelUnpaidJob, EntrantGroups, AdminActs],
  exports: exported,
})
export class ExclusionModule {
  static with(imports: DynamicModule[]): DynamicModule {
    return { module: ExclusionModule, imports };
  }
}
