import { z } from 'zod';
import type * as View from '../views/views.js';
import { actor, listOf, rid, saleId } from './fields.js';
import { parcelsMax } from './parcel-requests.js';
import { toOrder } from './row.js';

/** Buyers withdraw from purchases, and staff settle or answer them. */
export const buyerWithdrawalRequests = {
  /** `dayMax`: how many orders a person of the support may change a day. */
  'settle-buyer-withdrawal': toOrder({
    actor,
    rid,
    number: z.int().min(1),
    units: z.enum(['sell', 'missing']).optional(),
    dryRun: z.boolean().optional(),
    dayMax: z.int().min(0),
  }).outcome<{ replayed: boolean; settlement: View.Schema<'BuyerWithdrawalSettlement'> }>(),
  /** The orders with an open withdrawal: at most 10,000, those that have waited longest. `rids`: only among these. */
  'find-buyer-withdrawals': toOrder({
    merchantId: z.string().nullable(),
    saleId: saleId.nullable(),
    rids: listOf(rid, parcelsMax).optional(),
  }).checkedResponse({
    rids: z.array(rid),
  }),
};
