import { accept, refuse, type Activity, type Outcome, type Refusal } from '@floodgate/contracts';
import { Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { Sale } from '../sale/sale.js';
import { selectSales } from '../sale/sale.rows.js';
import { SaleStore, type Change, type KeyedRequest } from '../sale/sale.store.js';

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
    private readonly sales: SaleStore,
  ) {}

  /** The sales of an activity. Empty if there is no such activity. */
  find(activityId: string): Promise<Sale[]> {
    return selectSales(this.database, 'activity_id = $1', [activityId]);
  }

  /**
   * Stores a new activity with its sales. If an earlier request with the same key has stored one, returns that activity instead, as it is now.
   * Refuses with `IDEMPOTENCY_KEY_REUSED` if the earlier request was another one.
   * @param judge whether these drafts may join. It runs while their rows are locked
   */
  async create(
    activity: Activity,
    { copies, saleIds }: Members,
    accountId: string,
    request: KeyedRequest | null,
    judge: (drafts: readonly Sale[]) => Refusal | null,
  ): Promise<Outcome<{ sales: Sale[]; isNew: boolean }>> {
    return this.database.transaction(async (tx) => {
      const earlier = request && (await this.madeBy(tx, request));
      if (earlier) return earlier;
      const drafts = await locked(tx, 'id = ANY($1)', saleIds);
      const refusal = judge(drafts);
      if (refusal) return refusal;
      await tx.query(
        'INSERT INTO activity (id, title, one_session_per_buyer, request_key, request_body) VALUES ($1, $2, $3, $4, $5)',
        [
          activity.id,
          activity.title,
          activity.oneSessionPerBuyer ?? false,
          request?.key ?? null,
          request?.body ?? null,
        ],
      );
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
      const before = await locked(tx, 'activity_id = $1', activityId);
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

  private async madeBy(
    tx: Transaction,
    { key, body }: KeyedRequest,
  ): Promise<Outcome<{ sales: Sale[]; isNew: false }> | null> {
    // The same request may be running at this moment.
    await tx.query('SELECT pg_advisory_xact_lock(hashtextextended($1, 0))', [key]);
    const [row] = await tx.query<{ id: string; request_body: string }>(
      'SELECT id, request_body FROM activity WHERE request_key = $1',
      [key],
    );
    if (!row) return null;
    if (row.request_body !== body)
      return refuse('IDEMPOTENCY_KEY_REUSED', 'This key was used to make another activity.');
    return accept({ sales: await locked(tx, 'activity_id = $1', row.id), isNew: false });
  }
}

/** Locks the rows in the order of their ids, so that concurrent changes cannot wait for each other. */
const locked = (tx: Transaction, condition: string, value: unknown): Promise<Sale[]> =>
  selectSales(tx, `${condition} ORDER BY id FOR UPDATE`, [value]);
