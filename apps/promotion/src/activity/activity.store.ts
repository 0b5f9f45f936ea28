import { accept, type Activity, type Outcome, type Refusal } from '@floodgate/contracts';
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

/** The sales of a new activity. */
export interface Members {
  /** New sales. */
  copies: readonly Sale[];
  /** Ids of stored drafts. */
  saleIds: readonly string[];
}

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
   * @param validate whether these drafts may join. It runs while their rows are locked
   */
  async create(
    activity: Activity,
    { copies, saleIds }: Members,
    accountId: string,
    request: KeyedRequest | null,
    validate: (drafts: readonly Sale[]) => Refusal | null,
  ): Promise<Outcome<{ sales: Sale[]; isNew: boolean }>> {
    return this.database.transaction(async (tx) => {
      const rows = tx.with(this.rows);
      const earlier = request && (await madeEarlier(tx, this.activities, request));
      if (earlier && !earlier.ok) return earlier;
      if (earlier) return accept({ sales: await lockSales(rows, { activityId: earlier.value }), isNew: false });
      const drafts = await lockSales(rows, { id: In(saleIds) });
      const refusal = validate(drafts);
      if (refusal) return refusal;
      await tx.with(this.activities).insert({ ...activity, ...request });
      const sales: Sale[] = copies.map((copy) => ({ ...copy, activity }));
      for (const copy of sales) await this.sales.add(tx, copy);
      const change = { accountId, action: 'join-activity' };
      for (const draft of drafts) sales.push(await this.sales.write(tx, draft, change, { activity }));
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
