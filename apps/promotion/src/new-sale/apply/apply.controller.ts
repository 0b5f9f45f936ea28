import {
  accept,
  because,
  fieldError,
  refuse,
  type FieldError,
  type RequestOf,
  type ResponseOf,
  type Schema,
} from '@floodgate/contracts';
import { Answers, isoTime, Jobs } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { changeList, counted } from '../../sale/change/change-list.js';
import { invalid } from '../../sale/draft/sale-input.js';
import { PreflightFacts } from '../../sale/preflight/preflight-facts.js';
import { warnings } from '../../sale/preflight/preflight.js';
import type { Sale } from '../../sale/sale.js';
import { SelfPublisherStore } from '../../sale/self-publisher.store.js';
import { ApplyPlanner } from './apply-planner.js';
import { ApplyStore } from './apply.store.js';
import type { ApplyRequest, Step } from './plan.js';

/** The most items in a file, because all of its sales are written in one transaction. */
const itemsMax = 20_000;
/** A plan goes stale only if another change overtakes it, so a few attempts are enough. */
const attemptsMax = 5;

/**
 * Brings a merchant's sales into line with a file. The plan is made without locks, because it needs answers from other services, and is
 * made again if a sale has changed in the meantime.
 */
@Controller()
export class ApplyController {
  constructor(
    private readonly publishers: SelfPublisherStore,
    private readonly planner: ApplyPlanner,
    private readonly store: ApplyStore,
    private readonly facts: PreflightFacts,
    private readonly jobs: Jobs,
  ) {}

  /** Refuses like creating, publishing or changing one of the sales would, and then changes nothing. */
  @Answers('apply-sales')
  async apply(given: RequestOf<'apply-sales'>): Promise<ResponseOf<'apply-sales'>> {
    const { publishesAlone } = await this.publishers.check(given.actor);
    if (!publishesAlone) return refuse('FORBIDDEN', 'needs-second-person');
    const request = { ...given, actor: { ...given.actor, publishesAlone } };
    const errors = fileErrors(request);
    if (errors.length > 0) return invalid(errors);
    for (let attempt = 0; attempt < attemptsMax; attempt++) {
      const response = await this.attempt(request);
      if (response !== 'stale') return response;
    }
    return refuse('UNAVAILABLE', 'sales-keep-changing');
  }

  private async attempt(request: ApplyRequest): Promise<ResponseOf<'apply-sales'> | 'stale'> {
    const snapshot = await this.store.read(request);
    if (!snapshot.ok) return snapshot;
    const steps = await this.planner.plan(request, snapshot.value);
    if (!steps.ok) return steps;
    const written = await this.store.write(request, snapshot.value, steps.value);
    if (written === 'stale' || !written.ok) return written;
    // Starts the job now, because a sale that is published after its opening time should sell as soon as possible.
    this.jobs.wake('arm-sales');
    const done = steps.value.map((step, at) => ({ step, sale: written.value[at]! }));
    const inFileOrder = done.toSorted((a, b) => a.step.at - b.step.at);
    return accept({ sales: await Promise.all(inFileOrder.map(({ step, sale }) => this.view(step, sale, request))) });
  }

  private async view(step: Step, sale: Sale, { dryRun, nowMs }: ApplyRequest): Promise<Schema<'AppliedSale'>> {
    const { declared, outcome, quotas } = step;
    const isNew = outcome === 'created';
    const isStored = !(isNew && dryRun);
    const found = isNew && isStored ? warnings(sale, await this.facts.ofSale(sale), nowMs) : [];
    return {
      reference: declared.reference,
      outcome,
      saleId: isStored ? sale.id : null,
      activityId: (isStored && sale.activity?.id) || null,
      opensAt: isoTime(sale.opensAtMs),
      itemCount: sale.items.length,
      units: sale.items.reduce((sum, { quota }) => sum + quota, 0),
      ...(outcome === 'updated' ? changeList(counted(step.sale), counted(sale)) : { changes: [], more: 0 }),
      quotas,
      warnings: [...found, ...step.warnings],
    };
  }
}

function fileErrors({ sales, stock }: ApplyRequest): FieldError[] {
  const items = sales.reduce((sum, { terms }) => sum + (Array.isArray(terms['items']) ? terms['items'].length : 0), 0);
  const references = sales.map(({ reference }) => reference);
  const skuIds = stock?.items.map(({ skuId }) => skuId) ?? [];
  return [
    ...(items > itemsMax ? [fieldError('/sales', because('too-many-items-in-file', { max: itemsMax }))] : []),
    ...repeatsIn(references).map((at) => fieldError(`/sales/${at}/reference`, 'listed-twice')),
    ...repeatsIn(skuIds).map((at) => fieldError(`/stock/items/${at}/skuId`, 'listed-twice')),
  ];
}

/** The positions of the names that have occurred before. */
function repeatsIn(names: readonly string[]): number[] {
  const seen = new Set<string>();
  return names.flatMap((name, at) => (seen.size === seen.add(name).size ? at : []));
}
