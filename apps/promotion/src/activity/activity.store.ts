import { accept, type Activity, type ActivityView, type Outcome } from '@floodgate/contracts';
import { Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { InjectRepository } from '@nestjs/typeorm';
import { In, MoreThan, type Repository } from 'typeorm';
import { madeEarlier, type KeyedRequest } from '../sale/keyed-request.js';
import { SaleEntity } from '../sale/sale.entity.js';
import type { Sale } from '../sale/sale.js';
import { findSales, lockSales, lockSessions, unpublished, type SaleRepository } from '../sale/sale-rows.js';
import { SaleStore, type Change } from '../sale/sale.store.js';
import { movedHandOver } from '../sale/sessions/hand-over.js';
import { isUnclosed } from '../sale/sessions/session-limits.js';
import { ActivityEntity } from './activity.entity.js';
import { activityView, noSuchActivity } from './activity-view.js';
import {
  readSessionPage,
  readUnclosed,
  withSessions,
  withSources,
  type PageQuery,
  type SessionPage,
} from './session-page.js';

/** A request that puts sales into an activity. */
export interface Joining {
  activity: Activity;
  /** The drafts that join. */
  saleIds: readonly string[];
  accountId: string;
  request: KeyedRequest | null;
  nowMs: number;
  /**
   * Returns the drafts and copies as they are to be stored, or a refusal. It runs while the drafts and unclosed sessions are locked.
   * @param existing the sessions that the new ones can depend on
   */
  arrange: (drafts: readonly Sale[], existing: readonly Sale[]) => Outcome<Sale[]>;
}

export interface Joined {
  page: SessionPage;
  /** False if an earlier request with the same key has done the work. */
  isNew: boolean;
}

/** Stores activities. An activity exists as long as it has sales. Each change applies to all sessions that it concerns, or to none. */
@Injectable()
export class ActivityStore {
  constructor(
    private readonly database: Database,
    @InjectRepository(ActivityEntity) private readonly activities: Repository<ActivityEntity>,
    @InjectRepository(SaleEntity) private readonly rows: SaleRepository,
    private readonly sales: SaleStore,
  ) {}

  page(activityId: string, nowMs: number, query?: PageQuery): Promise<SessionPage> {
    return readSessionPage(this.rows, activityId, nowMs, query);
  }

  /** Reads further past sessions, so call it outside of a transaction. */
  async view(page: SessionPage, nowMs: number): Promise<Outcome<ActivityView>> {
    return activityView(await withSources(this.rows, page, nowMs), nowMs);
  }

  /** The session that closes last. Undefined if there is no such activity. */
  async latest(activityId: string): Promise<Sale | undefined> {
    return (await findSales(this.rows, { where: { activityId }, order: { closesAtMs: 'DESC' }, take: 1 }))[0];
  }

  /** The unclosed sessions that buyers can't see yet. */
  unapproved(activityId: string, nowMs: number): Promise<Sale[]> {
    return findSales(this.rows, { where: { activityId, closesAtMs: MoreThan(nowMs), state: In(unpublished) } });
  }

  /**
   * Stores a new activity with its sales. If an earlier request with the same key has stored one, returns that activity
   * instead, as it is now. Refuses with `IDEMPOTENCY_KEY_REUSED` if the earlier request was another one.
   */
  create({ activity, saleIds, accountId, request, nowMs, arrange }: Joining): Promise<Outcome<Joined>> {
    return this.database.transaction(async (tx): Promise<Outcome<Joined>> => {
      const rows = tx.with(this.rows);
      const earlier = request && (await madeEarlier(tx, this.activities, request));
      if (earlier && !earlier.ok) return earlier;
      if (earlier) return accept({ page: await readSessionPage(rows, earlier.value, nowMs), isNew: false });
      const drafts = await lockSales(rows, { id: In(saleIds) });
      const members = arrange(drafts, []);
      if (!members.ok) return members;
      await tx.with(this.activities).insert({ ...activity, ...request });
      const joined = await this.join(tx, { activity, accountId, request: null }, drafts, members.value);
      return accept({ page: withSessions({ shownIds: [], sessions: [] }, joined), isNew: true });
    });
  }

  /** Adds sessions to an activity. Treats keys like {@link create}, and refuses with `NOT_FOUND` if the activity is gone. */
  add(joining: Joining): Promise<Outcome<Joined>> {
    const { activity, saleIds, accountId, request, nowMs, arrange } = joining;
    return this.database.transaction(async (tx): Promise<Outcome<Joined>> => {
      const rows = tx.with(this.rows);
      const earlier = request && (await madeEarlier(tx, this.rows, request));
      if (earlier && !earlier.ok) return earlier;
      if (earlier) return accept({ page: await readUnclosed(rows, activity.id, nowMs), isNew: false });
      // Without this, the sessions that a concurrent request adds would escape the row locks.
      await tx.query('SELECT pg_advisory_xact_lock(hashtextextended($1, 0))', [`adding to ${activity.id}`]);
      await this.lock(tx, activity.id, nowMs, saleIds);
      const named = await findSales(rows, { where: { id: In(saleIds) } });
      const linkedIds = named.flatMap(({ id, leftoversFrom }) => (leftoversFrom ? [id, leftoversFrom] : [id]));
      const page = await readUnclosed(rows, activity.id, nowMs, linkedIds);
      if (page.sessions.length === 0) return noSuchActivity();
      const drafts = named.filter((sale) => sale.activity?.id !== activity.id);
      const members = arrange(drafts, page.sessions);
      if (!members.ok) return members;
      const written = await this.join(tx, joining, drafts, members.value);
      for (const taker of members.value) {
        const source = page.sessions.find(({ id }) => id === taker.leftoversFrom);
        const moved = source && movedHandOver(source, { ...taker, leftoversFrom: undefined }, taker, nowMs);
        if (moved) written.push(await this.sales.write(tx, source, { accountId, action: 'update' }, moved));
      }
      return accept({ page: withSessions(page, written), isNew: true });
    });
  }

  /**
   * Changes the unclosed sessions of an activity in one transaction.
   * @param decide returns the new fields of each of them, null for one that stays as it is, or a refusal. Then nothing changes
   */
  change(
    activityId: string,
    change: Change,
    nowMs: number,
    decide: (sales: readonly Sale[], past: readonly Sale[]) => Outcome<(Partial<Sale> | null)[]>,
  ): Promise<Outcome<SessionPage>> {
    return this.database.transaction(async (tx): Promise<Outcome<SessionPage>> => {
      const lockedIds = await this.lock(tx, activityId, nowMs, []);
      const page = await readUnclosed(tx.with(this.rows), activityId, nowMs);
      const before = page.sessions.filter((sale) => lockedIds.has(sale.id) && isUnclosed(sale, nowMs));
      before.sort((a, b) => a.opensAtMs - b.opensAtMs);
      const others = page.sessions.filter((sale) => !before.includes(sale));
      const decision = decide(before, others);
      if (!decision.ok) return decision;
      const written: Sale[] = [];
      for (const [at, sale] of before.entries()) {
        const changes = decision.value[at];
        if (changes) written.push(await this.sales.write(tx, sale, change, changes));
      }
      return accept(withSessions(page, written));
    });
  }

  /** Locks the unclosed sessions and these sales, in the order of `lockSales`. Returns their IDs. */
  private async lock(
    tx: Transaction,
    activityId: string,
    nowMs: number,
    saleIds: readonly string[],
  ): Promise<Set<string>> {
    const locked = await tx.query<{ id: string }>(
      `SELECT id FROM sale WHERE id = ANY (ARRAY(SELECT id FROM sale WHERE activity_id = $1 AND closes_at > $2) || $3::text[])
       ORDER BY id FOR UPDATE`,
      [activityId, new Date(nowMs), saleIds],
    );
    await lockSessions(tx, activityId);
    return new Set(locked.map(({ id }) => id));
  }

  /** The first copy carries the request's key. Drafts need none, because joining twice changes nothing. */
  private async join(
    tx: Transaction,
    { activity, accountId, request }: Pick<Joining, 'activity' | 'accountId' | 'request'>,
    drafts: readonly Sale[],
    members: readonly Sale[],
  ): Promise<Sale[]> {
    const change = { accountId, action: 'join-activity' };
    const firstCopy = members.find((member) => !drafts.some(({ id }) => id === member.id));
    const sales: Sale[] = [];
    for (const member of members) {
      const session = { ...member, activity };
      const draft = drafts.find(({ id }) => id === session.id);
      if (!draft) await this.sales.add(tx, session, member === firstCopy ? request : null);
      sales.push(draft ? await this.sales.write(tx, draft, change, session) : session);
    }
    return sales;
  }
}
