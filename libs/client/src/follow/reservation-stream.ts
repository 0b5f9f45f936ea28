import { backOffMs } from '../back-off.js';
import type { Client } from '../client.js';
import { pause } from '../http/retry.js';
import type { Reservation } from '../types.js';
import { eventsIn } from './event-stream.js';

/** The server sends the reservation at once. If nothing arrives in this time, a proxy holds the events back. */
const firstEventMs = 5_000;
/** After this time without data the connection counts as broken: the server sends a comment every 15 s. */
const silenceMs = 35_000;
const reopenMs = 2_000;
/** After so many failures in a row, the network seems to block event streams, and the page only polls. */
const streamFailuresMax = 3;

/** A message between tabs that follow the same reservation. */
export interface Update {
  /** Null if the stream has only shown that it still works, or has ended. */
  reservation: Reservation | null;
  /** Whether a stream is open, so that polling is not needed. */
  streaming: boolean;
}

/** Reads the event stream, and opens a new one whenever it ends, until the network seems to block streams. */
export async function streamReservation(
  client: Client,
  reservationId: string,
  notify: (update: Update) => void,
  signal: AbortSignal,
): Promise<void> {
  const onData = (reservation: Reservation | null): void => notify({ reservation, streaming: true });
  for (let failures = 0; failures < streamFailuresMax && !signal.aborted;) {
    const worked = await client.tabs.alone('stream', () => readEvents(client, reservationId, onData, signal), signal);
    if (signal.aborted) return;
    notify({ reservation: null, streaming: false });
    failures = worked ? 0 : failures + 1;
    // A random pause: when a gateway stops, all its streams end at the same time.
    await pause(backOffMs(failures, reopenMs) * Math.random(), signal);
  }
}

/**
 * Reads a reservation's event stream until it ends. It does not use `EventSource`, which cannot send a token.
 * @param onData called with each reservation, and with null for each comment that only keeps the connection open
 * @returns whether the stream worked
 */
async function readEvents(
  client: Client,
  reservationId: string,
  onData: (reservation: Reservation | null) => void,
  signal: AbortSignal,
): Promise<boolean> {
  const silence = new AbortController();
  const stop = (): void => silence.abort();
  let timer = setTimeout(stop, firstEventMs);
  signal.addEventListener('abort', stop);
  if (signal.aborted) stop();
  let worked = false;
  try {
    const path = `/v1/reservations/${reservationId}/events`;
    const response = await client.open(path, { accept: 'text/event-stream', signal: silence.signal });
    if (!response.headers.get('content-type')?.startsWith('text/event-stream') || !response.body) {
      await response.body?.cancel();
      return false;
    }
    const reader = response.body.getReader();
    silence.signal.addEventListener('abort', () => void reader.cancel().catch(() => undefined));
    for await (const event of eventsIn(reader)) {
      clearTimeout(timer);
      timer = setTimeout(stop, silenceMs);
      onData(event === '' ? null : (JSON.parse(event) as Reservation));
      worked = true;
    }
  } catch {
    // The connection broke, was silent, or is not needed any more.
  } finally {
    stop();
    clearTimeout(timer);
    signal.removeEventListener('abort', stop);
  }
  return worked;
}
