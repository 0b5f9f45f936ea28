import { Module, type DynamicModule } from '@nestjs/common';
import { AdminActs } from '../common/admin-acts.js';
import { ExclusionController } from './exclusion.controller.js';
import { ExclusionStore } from './exclusion.store.js';
import { Exclusions } from './exclusions.js';
import { EntrantGroupsController } from './groups/entrant-groups.controller.js';
import { EntrantGroups } from './groups/entrant-groups.js';

const exported = [Exclusions, ExclusionStore];

/** Lets merchants find suspicious groups of entrants, and exclude accounts or email domains from a queue or raffle. */
@Module({
  controllers: [ExclusionController, EntrantGroupsController],
  providers: [...exported, EntrantGroups, AdminActs],
  exports: exported,
})
export class ExclusionModule {
  static with(imports: DynamicModule[]): DynamicModule {
    return { module: ExclusionModule, imports };
  }
}
