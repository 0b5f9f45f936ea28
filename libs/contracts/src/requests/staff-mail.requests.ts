import { z } from 'zod';
import type * as View from '../views.js';
import { messageLanguage } from './buyer-message.requests.js';
import { accountId, actor, rid, saleId } from './fields.js';
import { toNotification } from './row.js';

/** Which sample mail staff want. The notification service knows the kinds. */
const sample = { actor, kind: z.string(), language: messageLanguage.nullable(), saleId: saleId.nullable() };

/** What staff do with the mails to buyers. Orders and sales that the actor may not see are `NOT_FOUND`. */
export const staffMailRequests = {
  'list-order-mails': toNotification({ actor, rid }).outcome<View.Schema<'BuyerMails'>>(),
  'list-person-mails': toNotification({ accountId }).outcome<View.Schema<'BuyerMails'>>(),
  /** INVALID_TRANSITION with a `reason`. */
  'send-mail-again': toNotification({ actor, rid, mailId: z.string() }).outcome<View.Schema<'BuyerMails'>>(),
  'preview-mail': toNotification(sample).outcome<View.Schema<'MailPreview'>>(),
  /** A failure of the mail server is a value. RATE_LIMITED after too many tests. */
  'send-test-mail': toNotification({ ...sample, to: z.string() }).outcome<View.Schema<'TestMail'>>(),
};
