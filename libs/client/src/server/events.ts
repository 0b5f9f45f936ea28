import { Webhook, WebhookVerificationError } from 'standardwebhooks';
import { isTemporary, pause } from '../http/retry.js';
import type { Schemas } from '../types.js';
import type { Input, ServerClient } from './server-client.js';
import { unwrap } from './unwrap.js';

export type ShopEvent = Schemas['Event'];
export type ShopOrder = Schemas['OrderDocument'];

/** The order's current state, or null if the event is about something else. */
export const orderOf = ({ data }: ShopEvent): ShopOrder | null => (data && 'reservationId' in data ? data : null);

/** Whom to remind, with the sale's current title and times. Null if the event is about something else, or its buyer was erased. */
export const reminderOf = ({ type, data }: ShopEvent): Schemas['EventReminder'] | null =>
  type.startsWith('reminder.') ? (data as Schemas['EventReminder'] | null) : null;

/**
 * Returns a webhook's event, or null if its signature is wrong or more than five minutes old.
 * @param body the request's exact bytes, before any JSON parser
 */
export function verifyWebhook(
  secret: string,
  body: string | Uint8Array,
  headers: Headers | Record<string, string | string[] | undefined>,
): ShopEvent | null {
  if (typeof body !== 'string' && !ArrayBuffer.isView(body))
    throw new TypeError('verifyWebhook needs the raw body of the request, not parsed JSON');
  const webhook = new Webhook(secret);
  const fields = headers instanceof Headers ? Object.fromEntries(headers) : (headers as Record<string, string>);
  try {
    return webhook.verify(body, fields) as ShopEvent;
  } catch (error) {
    if (error instanceof WebhookVerificationError) return null;
    throw error;
  }
}

const idlePauseMs = 1_000;

/**
 * Yields pages of events in order, waiting for new ones and through outages, until `signal` aborts. Store each page's `after`
 * together with its effects, and pass it here after a restart. Without `after`, the first page is empty and marks the feed's end.
 * @throws RefusalError if the key is refused, or with `NOT_FOUND` if the feed no longer has the events after `after`
 */
export async function* followEvents(
  floodgate: ServerClient,
  { signal, ...start }: NonNullable<Input<'listEvents'>['query']> & { signal?: AbortSignal } = {},
): AsyncGenerator<Schemas['EventPage'], void> {
  let query = { limit: 100, ...start };
  for (;;) {
    const result = await floodgate.call('listEvents', { query }, { signal });
    if (signal?.aborted) return;
    const page = !result.ok && isTemporary(result) ? null : unwrap(result);
    if (page && page.after !== query.after) {
      query = { ...query, after: page.after };
      yield page;
    } else await pause(idlePauseMs, signal);
  }
}
