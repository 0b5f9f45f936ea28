import { z } from 'zod';
import { saleId } from './fields.js';
import { toNotification } from './row.js';

/** Whether the mails of a sale can leave. */
export interface MailCheck {
  /** False: messages to buyers are only logged. */
  sendsMail: boolean;
  /** Whether buyers can get login codes. */
  sendsLogins?: boolean;
  /** The provider's rate, as configured or else as learned. Null or absent if it is unknown. */
  perSecond?: number | null;
  /** Whether a mail server takes no mails at the moment. */
  isDown: boolean;
  /** Null if the platform sends no reminders and no results of raffles. */
  lists: {
    reminders: number;
    /** How many of this sale's reminders can leave before the opening, after those of sales that open earlier. */
    roomForReminders: number;
    /** How many entrants can hear their result within a day of the draw, and before the sale closes. Null unless it is a raffle. */
    roomForResults: number | null;
  } | null;
}

export const mailCheckRequests = {
  /** `resultsMs`: the time from the end of a raffle's entries to the closing of its sale. */
  'check-mail': toNotification({ saleId, opensAtMs: z.int(), resultsMs: z.int().nullable() }).response<MailCheck>(),
};
