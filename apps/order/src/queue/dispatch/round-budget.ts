import { areOtherSessionsSettled } from '../../purchase/order/sessions-sql.js';
import type { Queue } from '../state/queue-row.js';
import type { QueueSettings } from '../state/queue-settings.js';
import type { RoundStock } from './round-stock.js';

/** Entries that win in one transaction. Payments wait for its locks. */
export const grantsPerRound = 1_000;

export const isSelling = ({ sale, work }: RoundStock): boolean =>
  work.nowMs >= sale.opensAtMs && sale.state !== 'PAUSED';

/** How many entries may win now. Even with none, the round keeps their units from direct buyers. */
export async function budgetOf(queue: Queue, stock: RoundStock, settings: QueueSettings): Promise<number> {
  if (!settings.mayAllocate || !isSelling(stock)) return 0;
  const { saleId, exclusiveActivityId } = stock.sale;
  if (exclusiveActivityId && !(await areOtherSessionsSettled(stock.work.tx, exclusiveActivityId, saleId))) return 0;
  if (settings.operatorPace === null) return grantsPerRound;
  return Math.min(grantsPerRound, Math.floor(queue.calls?.allowance ?? 0));
}

/** An operator's pace is a token bucket, which time refills and winners drain. */
export function spendBudget(queue: Queue, winners: number): void {
  queue.calls &&= { ...queue.calls, allowance: Math.max(0, queue.calls.allowance - winners) };
}
