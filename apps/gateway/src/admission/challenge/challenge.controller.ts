import { Controller } from '@nestjs/common';
import { refuse } from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import { Sales } from '../../sale-cache/sales.js';
import { Operation, type OperationResult, type Call } from '../../openapi/operation.decorator.js';
import { isRefusal } from '../../services.js';
import { SolutionCheck } from './solution-check.js';

@Controller()
export class ChallengeController {
  constructor(
    private readonly sales: Sales,
    private readonly solutions: SolutionCheck,
  ) {}

  /** Also issues puzzles before the opening, so that buyers can solve them in time. */
  @Operation('createChallenge')
  async createChallenge({ path, actor }: Call<'createChallenge'>): Promise<OperationResult> {
    const document = await this.sales.catalogue.find(path.saleId);
    if (isRefusal(document)) return document;
    const nowMs = this.sales.clock.nowMs();
    if (nowMs === null) return refuse('UNAVAILABLE', 'platform-starting');
    const { puzzle, expiresMs } = await this.solutions.create(document.saleId, actor.accountId, nowMs);
    return { ok: true, value: { puzzle, expiresAt: isoTime(expiresMs) } };
  }
}
