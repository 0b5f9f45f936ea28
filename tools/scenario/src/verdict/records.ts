import type { View } from '@floodgate/contracts';
import type { Caller } from '../caller.js';

import type { StagedSale, Stage } from '../stage.js';

/** The platform's records after the sale; null if they could not be read. */
export interface Records {
  audit: View.AuditView | null;
  orders: View.OrderView[] | null;
}

/** Added to the time to pay, because an unpaid order is closed a moment later. */
const endingMs = 10_000;

/** Waits until people have paid for what they reserved, or until their time to pay is over. Later reservations do not extend the time. */
export async function visitorsHaveFinished(stage: Stage, sale: StagedSale): Promise<void> {
  await stage.pauses.poll(
    () => listOrders(sale),
    (orders) => !orders?.some(({ state }) => state === 'QUEUED' || state === 'ORDERED'),
    { everyMs: 1_000, withinMs: sale.paymentWindowMs + endingMs },
  );
}

/** How long messages may be under way after the last buyer finished. */
const settleMs = 90_000;
/** If the audit stays broken this long with no messages under way, do not wait longer. */
const brokenMs = 10_000;

/** Waits until nothing is under way, then reads the audit and every order of the sale. */
export async function readRecords(stage: Stage, sale: StagedSale, auditor: Caller): Promise<Records> {
  return { audit: await settledAudit(stage, sale, auditor), orders: await listOrders(sale) };
}

/** Waits until no messages are under way. Returns the last audit, or null if it could not be read: the verdict is then `unknown`. */
export function settledAudit(stage: Stage, { id }: StagedSale, auditor: Caller): Promise<View.AuditView | null> {
  let brokenSinceMs: number | null = null;
  const isFinal = (audit: View.AuditView | null): boolean => {
    brokenSinceMs = audit?.settling === 0 && audit.verdict === 'broken' ? (brokenSinceMs ?? Date.now()) : null;
    return audit?.verdict === 'clean' || (brokenSinceMs !== null && Date.now() - brokenSinceMs > brokenMs);
  };
  const read = () => auditor.call('auditSale', { path: { id } }).catch(() => null);
  return stage.pauses.poll(read, isFinal, { everyMs: 1_000, withinMs: settleMs });
}

async function listOrders({ id, merchant }: StagedSale): Promise<View.OrderView[] | null> {
  const orders: View.OrderView[] = [];
  let cursor: string | undefined;
  do {
    const page = await merchant
      .call('listSaleOrders', { path: { id }, query: { limit: 100, cursor } })
      .catch(() => null);
    if (!page) return null; // The verdict will be `unknown`.
    orders.push(...page.items);
    cursor = page.nextCursor ?? undefined;
  } while (cursor !== undefined);
  return orders;
}
