import { problems, type Outcome, type Refusal } from '@floodgate/contracts';
import { counter, gaugeFrom, histogram } from '@floodgate/platform';

export const reserveSeconds = histogram(
  'floodgate_reserve_seconds',
  'Time from the arrival of the oldest attempt of a vector to the answer of seckill.',
  [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5],
);
/** Batching adds up to 400 ms in a rush, and a request to the order service times out after 3 s, or 10 s for a payment. */
const responseBuckets = [0.025, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30];
// These two have no labels, whose look-up would be most of their cost.
export const queueEntrySeconds = histogram(
  'floodgate_queue_entry_seconds',
  'Time from the arrival of a queue entry to its response, for entries that were stored or timed out.',
  responseBuckets,
);
export const checkoutSeconds = histogram(
  'floodgate_checkout_seconds',
  "Time to respond to a buyer's request to pay, for payments that were started or failed in an outage.",
  responseBuckets,
);

/** Records how long a buyer waited for a success or an outage. Other refusals are quick, and would hide the slow responses. */
export function observeWait(seconds: typeof checkoutSeconds, sinceMs: number, response: Outcome<unknown>): void {
  if (response.ok || (response.code === 'UNAVAILABLE' && response.reason !== 'too-many-payments'))
    seconds.observe((performance.now() - sinceMs) / 1_000);
}

export const attemptsWaiting = gaugeFrom('floodgate_attempts_waiting', 'Attempts that wait to be sent to seckill.');
export const requestsWaiting = gaugeFrom('floodgate_requests_waiting', 'Reservation requests that wait to be read.');
export const saleCacheCurrent = gaugeFrom(
  'floodgate_sale_cache_current',
  '1 while the data of this gateway on all sales is complete and recent; at 0 every attempt goes to Redis.',
);
export const nextSaleSeconds = gaugeFrom(
  'floodgate_next_sale_seconds',
  'Time until the next sale opens: 0 while one is open, +Inf without one. Missing while the sales are not known.',
);
export const nextOpeningSeconds = gaugeFrom(
  'floodgate_next_opening_seconds',
  'Time until the next opening of a sale or wave, even while other sales are open. +Inf without one.',
);
export const lastOpeningSeconds = gaugeFrom(
  'floodgate_last_opening_seconds',
  'Time since the latest opening or wave of a sale that has not ended. +Inf without one.',
);
const refusals = counter(
  'floodgate_refusals_total',
  'Refused requests, by code, and by scope for limits.',
  'code',
  'scope',
);
type Series = ReturnType<typeof refusals.labels>;
const scopes = new Set<unknown>(['ip', 'account', 'sale', 'item', 'provider']);
const series = new Map<string, Series>();

// Start at 0: rate() misses a first sample of 1.
for (const code of Object.keys(problems)) refusals.inc({ code, scope: '' }, 0);

/** Counts a refusal. The number of series is bounded by codes and scopes, whatever clients send. */
export function countRefusal({ code, reason, extra }: Refusal): void {
  // Waiting for a turn to pay has the code of an outage, so alerts need the scope to tell them apart.
  const scope = reason === 'too-many-payments' ? 'provider' : extra?.['scope'];
  const known = scopes.has(scope) ? String(scope) : '';
  const name = `${code} ${known}`;
  let one = series.get(name);
  // Cached: the Prometheus client's look-up by labels costs more than a refusal from memory.
  if (!one) series.set(name, (one = refusals.labels(code, known)));
  one.inc();
}
