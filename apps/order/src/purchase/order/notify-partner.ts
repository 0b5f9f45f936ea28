import type { Transaction } from '@floodgate/platform';

/** Why an order gets a task. The request of an `issue` or a `refund` has a few seconds to finish the order itself. */
const causes = {
  issue: { afterSeconds: 4, needsCallback: false, needsResult: true },
  refund: { afterSeconds: 4, needsCallback: false, needsResult: false },
  'answered-issuing': { afterSeconds: 0, needsCallback: true, needsResult: true },
  'voucher-changed': { afterSeconds: 0, needsCallback: true, needsResult: false },
} as const;
export type TaskCause = keyof typeof causes;

/** A task that exists keeps its time, so that a job that works on it stays alone. @param orders SQL with `partner` and `order_id` */
export function addTasksSql(orders: string, cause: TaskCause): string {
  const { afterSeconds, needsCallback, needsResult } = causes[cause];
  return `INSERT INTO partner_task AS t (partner, order_id, needs_callback, needs_result, next_attempt_at)
    SELECT partner, order_id, ${needsCallback}, ${needsResult}, clock_timestamp() + interval '${afterSeconds} seconds' FROM ${orders}
    ON CONFLICT (partner, order_id) DO UPDATE SET version = excluded.version,
      needs_callback = t.needs_callback OR excluded.needs_callback, needs_result = t.needs_result OR excluded.needs_result`;
}

const reporter = 'partner:';
/** The name of a partner in the book of outside money. */
export const reporterOf = (partner: string): string => `${reporter}${partner}`;

/** If a partner has sold this order, it gets a callback. Call it in the transaction that redeems, replaces or refunds the voucher. */
export async function notifyPartner(tx: Transaction, rid: string): Promise<void> {
  await tx.query({
    name: 'partner-task-of-voucher',
    text: addTasksSql(
      `partner_order WHERE (partner, order_id) = (SELECT substr(reported_by, ${reporter.length + 1}), reference FROM outside_money
        WHERE order_id = $1 AND starts_with(reported_by, '${reporter}') LIMIT 1)`,
      'voucher-changed',
    ),
    values: [rid],
  });
}
