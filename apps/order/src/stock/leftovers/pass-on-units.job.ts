import { Database, Job, Jobs } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { unlessLocked } from '../ledger/lane-lock.js';
import { HandOver } from './hand-over.js';
import { LeftoversStore } from './leftovers.store.js';
import { planHandOver, type Taker } from './plan-hand-over.js';

export const passOnUnits = 'pass-on-units';
const everyMs = 5_000;
/** Nothing wakes the job when a waitlist ends or a lane is free again, so it looks this often just after leftovers were due. */
const overdue = { everyMs: 500, forMs: 10_000 };

/**
 * Gives each session the leftovers that it has asked for, and keeps track of those that are still to come. `FreeStockJob` wakes it as
 * soon as a session has stopped selling. Its regular runs move the units that return later, such as those of expired orders.
 */
@Injectable()
export class PassOnUnitsJob {
  constructor(
    private readonly database: Database,
    private readonly leftovers: LeftoversStore,
    private readonly handOver: HandOver,
    private readonly jobs: Jobs,
  ) {}

  @Job({ name: passOnUnits, everyMs })
  async run(stopping: AbortSignal): Promise<void> {
    const claimed = new Map<string, number>();
    let nextInMs = Infinity;
    for (const taker of await this.leftovers.takers()) {
      if (stopping.aborted) return;
      for (const dueAtMs of await this.serve(taker, claimed, stopping)) {
        const inMs = dueAtMs - taker.readAtMs;
        if (inMs > -overdue.forMs) nextInMs = Math.min(nextInMs, Math.max(0, inMs) + overdue.everyMs);
      }
    }
    if (nextInMs < everyMs) this.jobs.wakeIn(passOnUnits, nextInMs);
  }

  /** @returns the times at which the session still expects leftovers */
  private async serve(taker: Taker, claimed: Map<string, number>, stopping: AbortSignal): Promise<number[]> {
    const items = await this.leftovers.itemsOf(this.database, taker.saleId);
    const left = await this.leftovers.leftFor(
      taker.saleId,
      items.map(({ skuId }) => skuId),
    );
    const plan = planHandOver(taker, items, left, claimed);
    const hasWork =
      plan.moves.length > 0 || items.some((item) => item.dueAtMs !== (plan.dueAtMs.get(item.itemId) ?? null));
    let outcome: 'more' | 'done' | null = hasWork ? 'more' : 'done';
    while (outcome === 'more' && !stopping.aborted) outcome = await unlessLocked(this.handOver.carryOut(taker, plan));
    return outcome === null ? items.flatMap(({ dueAtMs }) => dueAtMs ?? []) : [...plan.dueAtMs.values()];
  }
}
