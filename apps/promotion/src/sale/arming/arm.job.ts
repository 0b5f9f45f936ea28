import { Injectable } from '@nestjs/common';
import { InjectRepository } from '@nestjs/typeorm';
import { In } from 'typeorm';
import { Database, Job, Outbox, type Transaction } from '@floodgate/platform';
import { armAgainAfterMs, armLeadMs, checkAgainAfterMs } from './arm-time.js';
import { PreflightFacts } from '../preflight/preflight-facts.js';
import { armError } from '../preflight/preflight.js';
import type { Sale } from '../sale.js';
import { SaleEntity } from '../sale.entity.js';
import { saleOf, sessionsOf, type SaleRepository } from '../sale-rows.js';
import { saleDocument } from '../sale-view.js';
import { RemainingStock } from '../selling/remaining-stock.js';
import { armedSourceOf } from '../sessions/leftovers.js';

const everyMs = 1_000;

/** How many sales one round has checked, and for which it has requested the arming. */
export interface ArmRound {
  readonly lookedAt: number;
  readonly asked: readonly string[];
}

/**
 * Requests the arming of approved sales that open soon, and repeats the request until they are armed, because a message may be lost. Every
 * instance runs this job, but only one of them requests a sale at a time.
 */
@Injectable()
export class ArmJob {
  constructor(
    private readonly database: Database,
    @InjectRepository(SaleEntity) private readonly rows: SaleRepository,
    private readonly outbox: Outbox,
    private readonly facts: PreflightFacts,
    private readonly remainingStock: RemainingStock,
  ) {}

  /** Checks due sales until none is left, or until it is time for the next run. Thousands of sales may open in the same minute. */
  @Job({ name: 'arm-sales', everyMs, watches: ['sale'] })
  async run(stopping: AbortSignal): Promise<void> {
    for (
      const untilMs = performance.now() + everyMs;
      performance.now() < untilMs && !stopping.aborted && (await this.armDue()).lookedAt > 0;
    );
  }

  /**
   * Checks a few due sales, because a sale may need a megabyte of memory, and requests the arming of those that pass their checklist. For a
   * sale that fails, the reason is stored. The sale is checked again soon, but after the sales that were not checked yet. No row is locked
   * during the checklist, because it asks other services. A sale that changes during this time is skipped.
   * @param atMs the time by Postgres's clock if absent. A fast clock of this process could make sales seem to have ended
   * @returns the ids of the sales whose arming was requested, and how many sales were checked
   */
  async armDue(atMs?: number): Promise<ArmRound> {
    const nowMs = atMs ?? (await this.database.query<{ atMs: number }>(clockSql))[0]!.atMs;
    const first = dueSales(this.rows, nowMs).orderBy('held_back_at', 'ASC', 'NULLS FIRST').addOrderBy('opens_at');
    const due = (await first.limit(5).getMany()).map(saleOf);
    if (due.length === 0) return { lookedAt: 0, asked: [] };
    const errors = new Map(
      await Promise.all(due.map(async (sale) => [sale.id, await this.errorOf(sale, nowMs)] as const)),
    );
    const versions = new Map(due.map(({ id, version }) => [id, version]));
    return this.database.transaction(async (tx) => {
      const locked = await dueSales(tx.with(this.rows), nowMs)
        .andWhereInIds([...versions.keys()])
        .orderBy('id')
        .setLock('pessimistic_write')
        .setOnLocked('skip_locked')
        .getMany();
      const same = locked.filter(({ id, version }) => versions.get(id) === version).map(saleOf);
      for (const { id } of same) {
        if (errors.get(id)) await tx.with(this.rows).update(id, { armError: errors.get(id), heldBackAtMs: nowMs });
        else await tx.query(passSql, [id, silenceNote]);
      }
      const passed = same.filter(({ id }) => errors.get(id) === null);
      if (passed.length > 0) await this.requestArming(tx, passed, nowMs);
      return { lookedAt: same.length, asked: passed.map(({ id }) => id) };
    });
  }

  /** Publishes `sale.approved`, and stores the time of the request. Repeated requests do no harm. */
  private async requestArming(tx: Transaction, sales: readonly Sale[], nowMs: number): Promise<void> {
    const requested = { armAskedAtMs: nowMs, armAsks: () => 'arm_asks + 1', heldBackAtMs: null };
    await tx.with(this.rows).update({ id: In(sales.map(({ id }) => id)) }, requested);
    for (const sale of sales) {
      const sessions = sale.leftoversFrom ? await sessionsOf(tx.with(this.rows), sale) : [];
      const leftoversFrom = armedSourceOf(sale, sessions, nowMs);
      await this.outbox.add(tx, 'sale.approved', [saleDocument({ ...sale, leftoversFrom })]);
    }
  }

  private async errorOf(sale: Sale, nowMs: number): Promise<string | null> {
    // Taking the stock over changes the sale's version, so it is checked in the next round.
    if (sale.remainingStock?.length) return this.remainingStock.takeOver(sale, nowMs);
    const givenAway = await this.remainingStock.givenAway(sale);
    if (givenAway) return givenAway;
    return armError(sale, await this.facts.gather(sale, 'before'), nowMs, 'before')?.slice(0, 500) ?? null;
  }
}

const clockSql = `SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::float8 AS "atMs"`;
const silenceNote = 'Nobody has confirmed the arming yet; it was asked for again.';

// The waiting time after the n-th request is armAgainAfterMs(n); from the fifth on it stays the same.
const waits = [1, 2, 3, 4]
  .map((requests) => `WHEN ${requests} THEN interval '${armAgainAfterMs(requests)} milliseconds'`)
  .join(' ');
const isDue = `state = 'APPROVED' AND opens_at <= :until AND closes_at > :now
  AND (held_back_at IS NULL OR held_back_at <= CAST(:now AS timestamptz) - interval '${checkAgainAfterMs} milliseconds')
  AND (arm_asked_at IS NULL OR arm_asked_at <= CAST(:now AS timestamptz) - CASE arm_asks ${waits} ELSE interval '${armAgainAfterMs(5)} milliseconds' END)`;
const dueSales = (rows: SaleRepository, nowMs: number) =>
  rows.createQueryBuilder('sale').where(isDue, { now: new Date(nowMs), until: new Date(nowMs + armLeadMs) });
// Clears the stored fault of a sale that passes its checklist. If an earlier request was not confirmed, stores a note about that.
const passSql = `UPDATE sale SET arm_error = CASE WHEN arm_error IS NULL AND arm_asks > 0 THEN $2
    WHEN held_back_at IS NULL THEN arm_error END WHERE id = $1`;
