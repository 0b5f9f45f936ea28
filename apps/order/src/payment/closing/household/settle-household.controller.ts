import {
  accept,
  may,
  refuse,
  saleOfReservation,
  type Outcome,
  type RequestOf,
  type ResponseOf,
  type Schema,
} from '@floodgate/contracts';
import { Answers, Database, InfrastructureError, RequestClient } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { unlessDown } from '../../../common/unless-down.js';
import { ExclusionStore } from '../../../exclusion/exclusion.store.js';
import { Exclusions } from '../../../exclusion/exclusions.js';
import { parseTarget } from '../../../exclusion/target.js';
import { readCopiedSale } from '../../../queue/state/queue-sales.js';
import { forecastFreedUnits } from './freed-units.js';
import { conflict, SettlementPlanner } from './settlement-planner.js';
import { addSettlement, findRepeated, isUnderWay, type Decision } from './settlement-sql.js';

type Settle = RequestOf<'settleHouseholdReview'>;
type Settled = ResponseOf<'settleHouseholdReview'>;
type ReviewCall = Pick<Settle, 'actor' | 'nowMs' | 'path'>;

/** Rolls back the exclusion of a settlement that came second. */
class UnderWayError extends Error {}

/** A merchant keeps one order of a household. The decision is stored with an exclusion, and `SettleHouseholdsJob` does the refunds. */
@Controller()
export class SettleHouseholdController {
  constructor(
    private readonly database: Database,
    private readonly planner: SettlementPlanner,
    private readonly exclusions: Exclusions,
    private readonly exclusionStore: ExclusionStore,
    private readonly client: RequestClient,
  ) {}

  @Answers('previewHouseholdSettlement')
  async preview(call: RequestOf<'previewHouseholdSettlement'>): Promise<ResponseOf<'previewHouseholdSettlement'>> {
    const scope = await this.scopeOf(call, call.query.domain);
    if (!scope.ok) return scope;
    const { saleId, domain } = scope.value;
    const review = await this.readReview(call);
    if (!review.ok) return review;
    if (await isUnderWay(this.database, idsOf(review.value))) return conflict('settlement-under-way');
    const plan = await this.planner.plan(review.value, call.query.keepOrderId, domain);
    if (!plan.ok) return plan;
    const { refunds, spared, target, sharedDomain } = plan.value;
    const exclusion = await this.exclusions.preview(call.actor, saleId, target);
    if (!exclusion.ok) return exclusion;
    const { entries, orders, unpaidOrders, needsApproval } = exclusion.value;
    const goods = refunds.flatMap((order) => order.goods);
    return accept({
      refunds: refunds.length,
      spared,
      ...(await forecastFreedUnits(this.database, saleId, goods, { domain, accountIds: target.accountIds ?? [] })),
      sharedDomain,
      entries,
      remainingOrders: Math.max(0, orders - refunds.length),
      unpaidOrders,
      needsApproval,
    });
  }

  @Answers('settleHouseholdReview')
  async settle(call: Settle): Promise<Settled> {
    const { version, keepOrderId, domain } = call.body;
    const scope = await this.scopeOf(call, domain);
    if (!scope.ok) return scope;
    const decision = { ...scope.value, version, keepOrderId };
    const decided = await this.decide(call, decision);
    const settled = decided.ok ? decided : ((await this.replay(decision)) ?? decided);
    // If this fails, the order is still freed once it is the last of its group, or else it stays up for review.
    if (settled.ok)
      await unlessDown(
        this.client.request('releaseHouseholdReview', { ...call, body: { version, orderIds: [keepOrderId] } }),
      );
    return settled;
  }

  private async decide(call: Settle, decision: Decision): Promise<Settled> {
    const review = await this.readReview(call);
    if (!review.ok) return review;
    if (review.value.version !== decision.version) return conflict('review-changed');
    const plan = await this.planner.plan(review.value, decision.keepOrderId, decision.domain);
    if (!plan.ok) return plan;
    const rids = plan.value.refunds.map(({ rid }) => rid);
    const { reason, cancelUnpaid, laterSessions } = call.body;
    const request = { ...plan.value.target, reason, cancelUnpaid, laterSessions };
    try {
      return await this.exclusions.create(call.actor, decision.saleId, request, {
        refunds: rids.length,
        async store(tx, exclusionId) {
          if (await isUnderWay(tx, idsOf(review.value))) throw new UnderWayError();
          await addSettlement(tx, exclusionId, decision, rids);
        },
      });
    } catch (error) {
      if (error instanceof UnderWayError) return conflict('settlement-under-way');
      throw error;
    }
  }

  private async replay(decision: Decision): Promise<Settled | null> {
    const id = await findRepeated(this.database, decision);
    const exclusion = id && (await this.exclusionStore.find(this.database, decision.saleId, id));
    return exclusion ? accept(exclusion) : null;
  }

  /** The review's sale if it belongs to the caller, and the normalised domain. */
  private async scopeOf(
    { actor, path }: ReviewCall,
    domain: string | undefined,
  ): Promise<Outcome<Pick<Decision, 'saleId' | 'domain'>>> {
    const saleId = saleOfReservation(path.id) ?? '';
    const sale = await readCopiedSale(this.database, saleId);
    if (!sale || !may(actor, 'sell', sale)) return refuse('NOT_FOUND', 'review-not-found');
    if (domain === undefined) return accept({ saleId, domain: null });
    const target = parseTarget({ domain });
    return target.ok ? accept({ saleId, domain: target.value.domain }) : target;
  }

  private async readReview({ actor, nowMs, path }: ReviewCall): Promise<ResponseOf<'getHouseholdReview'>> {
    const call = { actor, nowMs, path, query: {}, headers: {} } as RequestOf<'getHouseholdReview'>;
    const review = await unlessDown(this.client.request('getHouseholdReview', call));
    if (!review) throw new InfrastructureError('household reviews are unknown while fulfilment is down');
    return review;
  }
}

const idsOf = ({ orders }: Schema<'HouseholdReview'>): string[] => orders.map(({ id }) => id);
