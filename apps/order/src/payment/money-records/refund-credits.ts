import type { ItemQuantity } from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';

/** A refund that names no withdrawal. One with neither `items` nor `plainAmount` returns the fee, or ends the order. */
export interface OtherRefund {
  refundId: string | null;
  items?: readonly ItemQuantity[] | undefined;
  plainAmount?: number | undefined;
  /** `missing`: the units of withdrawals that `plainAmount` settles are written off. */
  units?: 'missing' | undefined;
}

/**
 * Credits refunds to the withdrawals of buyers, so that these do not ask for the money again. It is abstract because settling a
 * withdrawal starts refunds: the code that stores refunds cannot import it.
 */
export abstract class RefundCredits {
  /** Call it under the lane's lock, in the transaction that has stored the refund. */
  abstract credit(tx: Transaction, rid: string, refund: OtherRefund): Promise<void>;
}
