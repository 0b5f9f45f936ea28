import { z } from 'zod';
import { name } from './fields.js';
import { toOrder } from './row.js';

/** Sales platforms that sell a merchant's vouchers, and take the money themselves. */
export const partnerRequests = {
  /** A partner's HTTP request, unchanged, because it is signed. The response is the body that the partner expects. */
  'partner-call': toOrder({
    name,
    /** What the route says: the name of the call, and the partner's order. */
    call: z.string(),
    orderId: z.string().nullable(),
    method: z.string(),
    /** The path and the query. */
    url: z.string(),
    headers: z.record(z.string(), z.string()),
    /** Base64. */
    body: z.string(),
  }).outcome<object>(),
};
