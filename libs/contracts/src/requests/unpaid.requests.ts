import type { Schema } from '../views/schema.js';
import { accountId, actor, reason, saleId } from './fields.js';
import { toOrder } from './row.js';

/** How near a person is to a sale's limit of unpaid reservations. NOT_FOUND if the sale has no such limit. */
export const unpaidRequests = {
  'count-unpaid': toOrder({ saleId, accountId }).outcome<Schema<'UnpaidReservations'>>(),
  /** The abandoned reservations count no longer. A repetition changes nothing. */
  'forgive-unpaid': toOrder({ actor, saleId, accountId, reason }).outcome<Schema<'UnpaidReservations'>>(),
};
