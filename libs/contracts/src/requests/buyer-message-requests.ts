import { z } from 'zod';
import { accountSchema, mailAddressSchema } from '../people/account.js';
import { accountId, listOf } from './fields.js';
import { toNotification } from './row.js';

/** A language tag, such as `de` or `zh-CN`. The notification service knows which ones have texts. */
export const messageLanguage = z.string().min(1).max(35);
export type MessageLanguage = string;
export interface MessageSettingsView {
  language: MessageLanguage;
  /** An IANA time zone, such as `Europe/Berlin`. */
  timeZone: string;
}

/** The API's `language` has only two values, on which released programs rely. So any other language is a `translation` of English. */
export interface MessageChoiceView {
  language: 'en' | 'zh-CN';
  translation?: MessageLanguage;
  timeZone: string;
  /** Absent: the buyer gets no mail. */
  byMail?: true;
  /** Absent also if a relay forwards the mail. */
  mailAddress?: string;
}

/** Where `BUYER_MAIL` finds a buyer's email address. `account` falls back to the token, and a relay has one for every account. */
const addressSource = z.enum(['token', 'account', 'relay', 'none']);

/** The most addresses in one `note-addresses` request. */
export const addressesMax = 500;

/** How buyers get the messages about their orders. */
export const buyerMessageRequests = {
  'get-message-settings': toNotification({ accountId }).outcome<MessageChoiceView>(),
  'get-address-source': toNotification({}).checkedResponse({ source: addressSource }),
  /** The mail addresses in the tokens of buyers who have an order. */
  'note-addresses': toNotification({
    addresses: listOf(z.object({ accountId: accountSchema, mail: mailAddressSchema }), addressesMax),
  }).checkedResponse({ noted: z.boolean() }),
};
