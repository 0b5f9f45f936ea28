import type { ItemQuantity } from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';
import { among, type Declared } from '../../../purchase/order/buyer-withdrawal.js';
import type { OrderRow } from '../../../purchase/order/order-row.js';

/** What one refund does for a withdrawal. */
interface RefundShare {
  /** Null: no money had to move. */
  refundId: string | null;
  items?: readonly ItemQuantity[];
  credit?: number;
  /** The buyer now has everything that the withdrawal asks for. */
  isComplete: boolean;
}

/** Adds a refund to a withdrawal of a locked order. The caller announces the order. */
export async function recordRefund(
  tx: Transaction,
  { saleId, rid }: OrderRow,
  withdrawal: Declared,
  { refundId, items = [], credit = 0, isComplete }: RefundShare,
): Promise<void> {
  const refundedItems = among(withdrawal.items, [...withdrawal.refundedItems, ...items]);
  await tx.query(
    `UPDATE buyer_withdrawal SET refunded_items = $4, refund_ids = refund_ids || $5::jsonb, credit = credit + $6,
       refunded_at = CASE WHEN $7 THEN clock_ms() END
     WHERE sale_id = $1 AND rid = $2 AND number = $3`,
    [
      saleId,
      rid,
      withdrawal.number,
      JSON.stringify(refundedItems),
      JSON.stringify(refundId === null ? [] : [refundId]),
      credit,
      isComplete,
    ],
  );
}
