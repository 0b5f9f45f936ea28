import type { Client } from './client.js';
import type { Result } from './http/refusal.js';
import { retry } from './http/retry.js';
import type { Reminder, Schemas } from './types.js';

const pathOf = (saleId: string): string => `/v1/sales/${encodeURIComponent(saleId)}/reminder`;

/** Whether buyers can ask for a reminder now. It needs no login. */
export const getReminderOffer = (client: Client, saleId: string): Promise<Result<Schemas['ReminderOffer']>> =>
  client.request(`${pathOf(saleId)}-offer`, { anonymous: true });

/** Asks for one reminder shortly before the sale opens: an email to the login's address, or a message from the shop. */
export const setReminder = (client: Client, saleId: string): Promise<Result<Reminder>> =>
  retry(client, () => client.request(pathOf(saleId), { method: 'PUT' }));

/** The buyer's reminder for this sale. Its state is `none` if there is none, and without `notifiedBy` none could reach the buyer. */
export const getReminder = (client: Client, saleId: string): Promise<Result<Reminder>> =>
  client.request(pathOf(saleId));

/** Stops the buyer's reminder, and its corrections. */
export const removeReminder = (client: Client, saleId: string): Promise<Result<unknown>> =>
  retry(client, () => client.request(pathOf(saleId), { method: 'DELETE' }));
