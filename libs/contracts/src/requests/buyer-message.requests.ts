import { z } from 'zod';
import { accountSchema } from '../account.js';
import { accountId, listOf } from './fields.js';
import { toNotification } from './row.js';

/** The languages of the messages to buyers. */
export const messageLanguages = ['en', 'zh-CN'] as const;
export type MessageLanguage = (typeof messageLanguages)[number];
export interface MessageSettingsView {
  language: MessageLanguage;
  /** An IANA time zone, such as `Europe/Berlin`. */
  timeZone: string;
}

/** The most addresses in one `note-addresses` request. */
export const addressesMax = 500;

/** How buyers get the messages about their orders. */
export const buyerMessageRequests = {
  'get-message-settings': toNotification({ accountId }).outcome<MessageSettingsView>(),
  'set-message-settings': toNotification({
    accountId,
    language: z.enum(messageLanguages),
    timeZone: z.string().max(64).optional(),
  }).outcome<MessageSettingsView>(),
  /** The mail addresses in the tokens of buyers who have an order. */
  'note-addresses': toNotification({
    addresses: listOf(z.object({ accountId: accountSchema, mail: z.email().max(254) }), addressesMax),
  }).checkedAnswer({ noted: z.boolean() }),
};
