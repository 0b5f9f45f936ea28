import { z } from 'zod';
import { itemId, saleId } from './fields.js';
import { toOrder } from './row.js';

const count = z.int().min(0);

/** What the order service is told and asked about the results of sales. */
export const resultRequests = {
  /**
   * A gateway's counts of one sale since it began this tally. They are totals, so the request with most attempts replaces the others.
   * `refused`: by code, with the scope after a space. `missed`: by item, the attempts that found no unit.
   */
  'record-attempts': toOrder({
    saleId,
    tallyId: z.uuid(),
    attempts: count,
    refused: z.record(z.string(), count),
    missed: z.record(itemId, count),
  }).outcome<null>(),
  /** `left` includes the waves that have not come. No items: the order service has no copy of the sale. */
  'count-units': toOrder({ saleId }).response<{
    items: { itemId: string; sold: number; held: number; left: number }[];
  }>(),
  /**
   * Gives the unsold units of a sale to its copy, so that neither a late payment nor a later session takes them. Null while the sale
   * still sells. Repeating it is harmless.
   */
  'hand-over-stock': toOrder({ saleId }).response<{ items: { itemId: string; left: number }[] | null }>(),
};
