import { accept, refuse, refuseCursor, refuseField, type RequestOf, type ResponseOf } from '@floodgate/contracts';
import { Answers, Database, Outbox, packCursor, pageOf, unpackCursor } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { adminAct } from '../audit-log/admin-act.js';
import { Households } from '../recipient/household/households.js';
import { ReviewStore } from '../recipient/household/review.store.js';
import { scopeOf } from './order-search.js';
import { SaleFinder } from './sale-finder.js';

/** Staff decide about orders that share a home or a phone number. */
@Controller()
export class HouseholdReviewController {
  constructor(
    private readonly database: Database,
    private readonly households: Households,
    private readonly reviews: ReviewStore,
    private readonly sales: SaleFinder,
    private readonly outbox: Outbox,
  ) {}

  @Answers('listHouseholdReviews')
  async list({ actor, query }: RequestOf<'listHouseholdReviews'>): Promise<ResponseOf<'listHouseholdReviews'>> {
    const { saleId = null, cursor, limit } = query;
    const after = cursor === undefined ? '' : unpackCursor(cursor, 1)?.[0];
    if (typeof after !== 'string') return refuseCursor();
    const refusal = saleId && (await this.sales.refusalOf(actor, saleId));
    if (refusal) return refusal;
    const merchantId = scopeOf(actor);
    const pending = await this.reviews.pending({ merchantId, saleId });
    const remaining = pending.filter((id) => id > after);
    const page = pageOf(remaining, limit, (id) => packCursor([id]));
    return accept({ ...page, items: await this.reviews.read(page.items, merchantId), total: pending.length });
  }

  @Answers('getHouseholdReview')
  async get({ actor, path }: RequestOf<'getHouseholdReview'>): Promise<ResponseOf<'getHouseholdReview'>> {
    const [review] = await this.reviews.read([path.id], scopeOf(actor));
    return review ? accept(review) : refuse('NOT_FOUND', 'review-not-found');
  }

  @Answers('releaseHouseholdReview')
  release({
    actor,
    path: { id },
    body,
  }: RequestOf<'releaseHouseholdReview'>): Promise<ResponseOf<'releaseHouseholdReview'>> {
    return this.database.transaction(async (tx) => {
      await this.households.lockPaid(tx, [id]);
      const [review] = await this.reviews.read([id], scopeOf(actor), tx);
      if (!review) return refuse('NOT_FOUND', 'review-not-found');
      if (review.version !== body.version) return refuse('INVALID_TRANSITION', 'review-changed', { state: 'PAID' });
      const members = new Set(review.orders.map((order) => order.id));
      const rids = body.orderIds ?? [...members];
      if (!rids.every((rid) => members.has(rid))) return refuseField('/orderIds', 'order-not-in-review');
      const released = await this.households.changing(tx, rids, () => this.reviews.release(tx, rids));
      const acts = released.map((rid) =>
        adminAct(actor, 'release-household', rid, { after: { orders: released.length } }),
      );
      if (acts.length > 0) await this.outbox.add(tx, 'admin.acted', acts);
      const orders = review.orders.map((order) =>
        order.status === 'held' && rids.includes(order.id) ? { ...order, status: 'released' as const } : order,
      );
      return accept({ ...review, orders });
    });
  }
}
