import { z } from 'zod';
import { recipientSchema, type Recipient } from '../recipient.js';
import { rid } from './fields.js';
import { toFulfilment } from './row.js';

/** Who gets an order. The gateway has asked the order service whether the caller may know or change this. */
export const recipientRequests = {
  'get-recipient': toFulfilment({ rid }).answer<{ recipient: Recipient | null; isPacked: boolean }>(),
  /**
   * INVALID_TRANSITION once the order is packed. `isReplaceable`: after the release of the order, a late payment can buy its units again,
   * under another order for the same recipient.
   */
  'set-recipient': toFulfilment({ rid, recipient: recipientSchema, isReplaceable: z.boolean() }).outcome<null>(),
};
