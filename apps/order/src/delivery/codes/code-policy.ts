import { merchantOf, type RequestOf, type CodePoolView } from '@floodgate/contracts';
import { Answers, Database } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { AdminActs } from '../../common/admin-acts.js';
import { CodeOwnerStore } from '../../purchase/codes/code-owner.store.js';
import { CodePoolStore } from '../../stock/codes/pool/code-pool.store.js';

/** How many codes an item has, and the merchant's choice of what happens to issued codes of refunded orders. */
@Controller()
export class CodePolicy {
  constructor(
    private readonly database: Database,
    private readonly pools: CodePoolStore,
    private readonly owners: CodeOwnerStore,
    private readonly acts: AdminActs,
  ) {}

  @Answers('get-code-pool')
  view({ saleId, itemId }: RequestOf<'get-code-pool'>): Promise<CodePoolView> {
    return this.pools.view(saleId, itemId);
  }

  @Answers('set-code-policy')
  set({ actor, saleId, itemId, onRefund }: RequestOf<'set-code-policy'>): Promise<CodePoolView> {
    return this.database.transaction(async (tx) => {
      const { poolId } = await this.pools.open(tx, saleId, itemId, merchantOf(actor));
      const before = await this.pools.view(saleId, itemId, tx);
      await this.pools.setPolicy(tx, poolId, onRefund);
      await this.owners.record(tx, 'policy', { actor: actor.accountId, owner: itemId, reason: onRefund, codeIds: [] });
      await this.acts.note(tx, {
        accountId: actor.accountId,
        action: 'set-code-policy',
        subject: itemId,
        before: { onRefund: before.onRefund },
        after: { onRefund },
      });
      return this.pools.view(saleId, itemId, tx);
    });
  }
}
