import { z } from 'zod';
import { itemQuantitySchema } from '../messages.js';
import type * as View from '../views.js';
import { accountId, actor, listOf, rid, saleId } from './fields.js';
import { toOrder } from './row.js';

/** Buyers withdraw from purchases, and staff answer them. */
export const buyerWithdrawalRequests = {
  /** `items` null: all units that are neither refunded nor named in an earlier withdrawal. */
  'declare-buyer-withdrawal': toOrder({
    rid,
    accountId,
    key: z.string(),
    items: listOf(itemQuantitySchema, 20).nullable(),
    reason: z.string().nullable(),
  }).outcome<View.BuyerWithdrawalsView>(),
  'answer-buyer-withdrawal': toOrder({ actor, rid, number: z.int().min(1) }).outcome<View.BuyerWithdrawalsView>(),
  /** The orders with an open withdrawal: at most 10,000, those that have waited longest. */
  'find-buyer-withdrawals': toOrder({ merchantId: z.string().nullable(), saleId: saleId.nullable() }).checkedAnswer({
    rids: z.array(rid),
  }),
};
