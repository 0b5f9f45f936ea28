import { accept, because, refuse, refuseField, type Outcome, type Refusal, type Schema } from '@floodgate/contracts';
import { Database, texts, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { isSharedProvider, registrableDomainOf } from '../../../exclusion/domains.js';
import { entrantOfSql, mailDomainSql } from '../../../purchase/gate/excluded-sql.js';
import { isLive } from '../../../purchase/order/order-lines.js';
import { OrderStore } from '../../../purchase/order/order.store.js';
import { heldIn, refundableAmong, type RefundableOrder, type SparedOrder } from './refundable-orders.js';

export interface Plan {
  refunds: RefundableOrder[];
  spared: SparedOrder[];
  target: Schema<'ExclusionTarget'>;
  /** The domain that all refunded buyers have in common, if it can be excluded. */
  sharedDomain: string | null;
}

export const conflict = (reason: 'review-changed' | 'settlement-under-way'): Refusal =>
  refuse('INVALID_TRANSITION', reason, { state: 'PAID' });

/** Works out whom a settlement refunds and excludes, for both the preview and the decision. */
@Injectable()
export class SettlementPlanner {
  constructor(
    private readonly database: Database,
    private readonly orders: OrderStore,
  ) {}

  async plan(review: Schema<'HouseholdReview'>, keepOrderId: string, domain: string | null): Promise<Outcome<Plan>> {
    const kept = review.orders.find(({ id }) => id === keepOrderId);
    if (!kept) return refuseField('/keepOrderId', 'order-not-in-review');
    return this.database.transaction(async (tx) => {
      // The review lags behind refunds.
      const isStanding = (await this.orders.read(tx, review.saleId, [kept.id])).some(isLive);
      if (!isStanding && kept.status !== 'shipped') return conflict('review-changed');
      const others = heldIn(review).filter((rid) => rid !== keepOrderId);
      const { refunds, spared } = await refundableAmong(tx, await this.orders.read(tx, review.saleId, others));
      for (const { id, status } of review.orders)
        if (id !== keepOrderId && status !== 'held') spared.push({ orderId: id, cause: status });
      if (refunds.length === 0) return nothingToSettle(spared);
      const accountIds = refunds.map(({ accountId }) => accountId);
      const hosts = await readMailDomains(tx, review.saleId, accountIds);
      const coversAll = (name: string): boolean => hosts.every((host) => `.${host}`.endsWith(`.${name}`));
      // A refunded buyer who isn't excluded could buy the unit straight back.
      if (domain !== null && !coversAll(domain)) return refuseField('/domain', 'domain-misses-buyers');
      const first = registrableDomainOf(hosts[0]!);
      const sharedDomain = first !== null && coversAll(first) && !isSharedProvider(first) ? first : null;
      return accept({ refunds, spared, target: domain === null ? { accountIds } : { domain }, sharedDomain });
    });
  }
}

/** Names an order with a redeemed voucher if there is one, because its merchant can still refund its other items. */
function nothingToSettle(spared: readonly SparedOrder[]): Refusal {
  const named = spared.find(({ cause }) => cause === 'redeemed') ?? spared[0];
  return named
    ? refuse('INVALID_TRANSITION', because('nothing-to-settle', named), { state: 'PAID' })
    : conflict('review-changed');
}

/** Empty for an account whose email address is unknown. */
async function readMailDomains(tx: Transaction, saleId: string, accountIds: readonly string[]): Promise<string[]> {
  const rows = await tx.query<{ host: string | null }>(
    `SELECT ${mailDomainSql('e')} AS host
     FROM (SELECT $1::text AS sale_id, unnest($2::text[]) AS account_id OFFSET 0) AS buyer, LATERAL ${entrantOfSql('buyer')} AS e`,
    [saleId, texts(accountIds)],
  );
  return rows.map(({ host }) => host ?? '');
}
