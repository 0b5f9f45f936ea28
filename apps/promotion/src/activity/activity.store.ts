import { accept, type Activity, type Outcome } from '@floodgate/contracts';
import { Database } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { InjectRepository } from '@nestjs/typeorm';
import { In, type Repository } from 'typeorm';
import { madeEarlier, type KeyedRequest } from '../sale/keyed-request.js';
import { SaleEntity } from '../sale/sale.entity.js';
import type { Sale } from '../sale/sale.js';
import { findSales, lockSales, type SaleRepository } from '../sale/sale-rows.js';
import { SaleStore, type Change } from '../sale/sale.store.js';
import { ActivityEntity } from './activity.entity.js';

/** Stores activities. An activity exists as long as it has sales. Each change applies to all of its sales, or to none. */
@Injectable()
export class ActivityStore {
  constructor(
    private readonly database: Database,
    @InjectRepository(ActivityEntity) private readonly activities: Repository<ActivityEntity>,
    @InjectRepository(SaleEntity) private readonly rows: SaleRepository,
    private readonly sales: SaleStore,
  ) {}

  /** The sales of an activity. Empty if there is no such activity. */
  find(activityId: string): Promise<Sale[]> {
    return findSales(this.rows, { where: { activityId } });
  }

  /**
   * Stores a new activity with its sales. If an earlier request with the same key has stored one, returns that activity
   * instead, as it is now. Refuses with `IDEMPOTENCY_KEY_REUSED` if the earlier request was another one.
   * @param arrange returns the drafts and copies as they are to be stored, or a refusal. It runs while the drafts' rows are locked
   */
  async create(
    activity: Activity,
    saleIds: readonly string[],
    accountId: string,
    request: KeyedRequest | null,
    arrange: (drafts: readonly Sale[]) => Outcome<Sale[]>,
  ): Promise<Outcome<{ sales: Sale[]; isNew: boolean }>> {
    return this.database.transaction(async (tx) => {
      const rows = tx.with(this.rows);
      const earlier = request && (await madeEarlier(tx, this.activities, request));
      if (earlier && !earlier.ok) return earlier;
      if (earlier) return accept({ sales: await lockSales(rows, { activityId: earlier.value }), isNew: false });
      const drafts = await lockSales(rows, { id: In(saleIds) });
      const arranged = arrange(drafts);
      if (!arranged.ok) return arranged;
      await tx.with(this.activities).insert({ ...activity, ...request });
      const change = { accountId, action: 'join-activity' };
      const sales: Sale[] = [];
      for (const member of arranged.value) {
        const session = { ...member, activity };
        const draft = drafts.find(({ id }) => id === session.id);
        if (!draft) await this.sales.add(tx, session);
        sales.push(draft ? await this.sales.write(tx, draft, change, session) : session);
      }
      return accept({ sales, isNew: true });
    });
  }

  /**
   * Changes the sales of an activity in one transaction.
   * @param decide returns the new fields of each sale, null for a sale that stays as it is, or a refusal. Then nothing changes
   */
  async change(
    activityId: string,
    change: Change,
    decide: (sales: readonly Sale[]) => Outcome<(Partial<Sale> | null)[]>,
  ): Promise<Outcome<Sale[]>> {
    return this.database.transaction(async (tx) => {
      const before = await lockSales(tx.with(this.rows), { activityId });
      const decision = decide(before);
      if (!decision.ok) return decision;
      const after: Sale[] = [];
      for (const [at, sale] of before.entries()) {
        const changes = decision.value[at];
        after.push(changes ? await this.sales.write(tx, sale, change, changes) : sale);
      }
      return accept(after);
    });
  }
}
