import { z } from 'zod';
import { mailAddressSchema } from '../account.js';
import { refuse, type Refusal } from '../errors.js';
import { idSchema } from '../message-fields.js';
import type { Schema } from '../views/schema.js';
import { accountId, saleId } from './fields.js';
import { toNotification } from './row.js';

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

const noReminderBecause = {
  'no-mail': 'This platform sends no reminders.',
  'no-address': 'The login has no mail address.',
  'too-late': 'The sale opens within a minute, has opened, or will not open.',
  rehearsal: 'A rehearsal has no reminders.',
};

export const refuseReminder = (reason: keyof typeof noReminderBecause): Refusal =>
  refuse('INVALID_TRANSITION', noReminderBecause[reason], { reason });

/** Buyers get a mail before a sale opens. */
export const reminderRequests = {
  'offers-reminders': toNotification({}).checkedAnswer({ available: z.boolean() }),
  /** The gateway has checked that the account may buy in the sale. `mail`: the address in the buyer's token. */
  'set-reminder': toNotification({ saleId, accountId, mail: mailAddressSchema.nullable() }).outcome<
    Schema<'Reminder'>
  >(),
  'get-reminder': toNotification({ saleId, accountId }).outcome<Schema<'Reminder'>>(),
  'remove-reminder': toNotification({ saleId, accountId }).outcome<null>(),
  /** Without `stops`, it changes nothing. */
  'use-stop-link': toNotification({ token: idSchema, stops: z.boolean() }).outcome<StopPage>(),
  'count-reminders': toNotification({ saleId }).outcome<Schema<'ReminderCounts'>>(),
};
