import { Controller } from '@nestjs/common';
import type { BlockView } from '@floodgate/contracts';
import { BlockListRefresher } from '../admission/block-list-refresher.js';
import { Operation, type OperationResult, type Call } from '../openapi/operation.decorator.js';
import { Services } from '../services.js';

@Controller()
export class BlockListController {
  constructor(
    private readonly services: Services,
    private readonly refresher: BlockListRefresher,
  ) {}

  /** Answers after this gateway has applied the block, so that the caller's next request sees it. */
  @Operation('blockAccount')
  async blockAccount({ actor, path, body }: Call<'blockAccount'>): Promise<OperationResult<BlockView>> {
    const untilMs = body?.until ? Date.parse(body.until) : null;
    const blocked = await this.services.request('set-block', {
      actor,
      accountId: path.accountId,
      reason: body?.reason ?? null,
      untilMs,
    });
    if (blocked.ok) await this.refresher.catchUp();
    return blocked;
  }

  @Operation('unblockAccount')
  async unblockAccount({ actor, path }: Call<'unblockAccount'>): Promise<OperationResult> {
    const lifted = await this.services.request('lift-block', { actor, accountId: path.accountId });
    if (lifted.ok) await this.refresher.catchUp();
    return lifted;
  }
}
