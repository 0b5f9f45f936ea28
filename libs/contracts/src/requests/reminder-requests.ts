import { z } from 'zod';
import { refuse, type Refusal } from '../errors.js';
import { idSchema } from '../message-parts/message-fields.js';
import type { Schema } from '../views/schema.js';
import { saleId } from './fields.js';
import { toNotification } from './row.js';
import { tokenAddress } from './buyer-message-requests.js';

/** A reminder must leave this long before the opening. Then the waiting line is drawn, and a later mail would not help. */
export const reminderLeavesByMs = 60_000;

/** The texts of the page behind the link that stops a reminder, in the buyer's language. */
export interface StopPage {
  language: string;
  heading: string;
  text: string;
  /** Null if there is nothing to stop. */
  button: string | null;
}

export const refuseReminder = (reason: 'no-mail' | 'no-address' | 'too-late' | 'rehearsal'): Refusal =>
  refuse('INVALID_TRANSITION', reason);

/** `mail`: the address in the buyer's token. `shopNotifies`: the sale's shop reaches the buyers whom no email can. */
const buyerInSale = { saleId, ...tokenAddress.shape, shopNotifies: z.boolean() };

/** Buyers are reminded before a sale opens, by email or through their shop. */
export const reminderRequests = {
  'offers-reminders': toNotification({}).checkedResponse({ available: z.boolean() }),
  'get-reminder': toNotification(buyerInSale).outcome<Schema<'Reminder'>>(),
  /** The gateway has checked that the account may buy in the sale. */
  'set-reminder': toNotification(buyerInSale).outcome<Schema<'Reminder'>>(),
  /** Without `stops`, it changes nothing. */
  'use-stop-link': toNotification({ token: idSchema, stops: z.boolean() }).outcome<StopPage>(),
  'count-reminders': toNotification({ saleId }).outcome<Schema<'ReminderCounts'>>(),
};
