import { accept, saleTransitions, type Refusal, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers, Jobs } from '@floodgate/platform';
import { Controller, Inject } from '@nestjs/common';
import { pictureWarnings } from '../sale/pictures.js';
import { PreflightFacts } from '../sale/preflight/preflight-facts.js';
import { warnings } from '../sale/preflight/preflight.js';
import { PublishingChecks } from '../sale/preflight/publishing-checks.js';
import type { Sale } from '../sale/sale.js';
import { lanesFor, lanesMaxToken } from '../sale/sale-lanes.js';
import { approves } from '../sale/sale-transitions.js';
import { SelfPublisherStore } from '../sale/self-publisher.store.js';
import { isUnclosed } from '../sale/sessions/session-limits.js';
import { ActivityStore } from './activity.store.js';
import { validateSessions } from './validate-sessions.js';

/** Submits, recalls, approves, publishes and rejects all unclosed sessions of an activity together. */
@Controller()
export class ApprovalController {
  constructor(
    private readonly activities: ActivityStore,
    private readonly facts: PreflightFacts,
    private readonly checks: PublishingChecks,
    private readonly jobs: Jobs,
    private readonly publishers: SelfPublisherStore,
    @Inject(lanesMaxToken) private readonly lanesMax: number,
  ) {}

  /** `validateSessions` lists the refusals. */
  @Answers('move-activity')
  async move(request: RequestOf<'move-activity'>): Promise<ResponseOf<'move-activity'>> {
    const { activityId, action, reason, nowMs } = request;
    const actor = await this.publishers.check(request.actor);
    const change = { accountId: actor.accountId, action, reason };
    const refusals = approves(action) ? await this.refusalsOf(activityId, nowMs) : null;
    const moved = await this.activities.change(activityId, change, nowMs, (sales, past) => {
      const validated = validateSessions(sales, past, { ...request, actor });
      if (!validated.ok || !approves(action)) return validated;
      const refusal = sales.map(({ id }, at) => validated.value[at] && refusals?.get(id)).find(Boolean);
      if (refusal) return refusal;
      return accept(
        validated.value.map((changes, at) => changes && { ...changes, lanes: lanesFor(sales[at]!, this.lanesMax) }),
      );
    });
    if (!moved.ok) return moved;
    // Starts the job now, because a session that is approved after its opening time should sell as soon as possible.
    if (approves(action)) this.jobs.wake('arm-sales');
    const view = await this.activities.view(moved.value, nowMs);
    if (!view.ok || (action !== 'submit' && action !== 'publish')) return view;
    const found = await Promise.all(
      moved.value.sessions
        .filter((sale) => isUnclosed(sale, nowMs) && sale.state === saleTransitions[action].to)
        .map((sale) => this.warningsOf(sale, nowMs)),
    );
    return accept({ ...view.value, warnings: found.flat() });
  }

  /** By session. Other services are asked before the sessions are locked. */
  private async refusalsOf(activityId: string, nowMs: number): Promise<Map<string, Refusal | null>> {
    const unpublished = await this.activities.unapproved(activityId, nowMs);
    return new Map(
      await Promise.all(unpublished.map(async (sale) => [sale.id, await this.checks.refusalOf(sale)] as const)),
    );
  }

  private async warningsOf(sale: Sale, nowMs: number) {
    const found = [...warnings(sale, await this.facts.ofSale(sale), nowMs), ...pictureWarnings(sale)];
    return found.map((warning) => ({ saleId: sale.id, ...warning }));
  }
}
