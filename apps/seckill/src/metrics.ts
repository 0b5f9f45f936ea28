import { counter, gauge, gaugeFrom, histogram } from '@floodgate/platform';

export const attemptsDecided = counter('floodgate_attempts_total', 'Attempts by the word of their result.', 'word');
export const batchAttempts = histogram(
  'floodgate_reserve_batch_attempts',
  'Attempts per batch.',
  [1, 2, 4, 8, 16, 32, 64, 128, 256],
);
export const batchesInFlight = gauge('floodgate_reserve_batches_in_flight', 'Batches that are being processed.');
export const suspicions = counter(
  'floodgate_fence_suspicions_total',
  'How often all lanes were closed, by reason.',
  'reason',
);
export const lanesClosed = gaugeFrom('floodgate_lanes_closed', 'Known lanes from which this process does not sell.');
export const rebuildsRequested = counter('floodgate_rebuilds_requested_total', 'Requests to load lanes again.');
export const lanesLoaded = counter('floodgate_lanes_loaded_total', 'Lanes loaded into Redis, by reason.', 'reason');
export const reservationsConfirmed = counter(
  'floodgate_reservations_confirmed_total',
  'Reservations confirmed by the broker before their answer.',
);
export const unitsMoved = counter('floodgate_units_moved_total', 'Units transferred to another lane of the sale.');
export const relayLength = gaugeFrom(
  'floodgate_relay_length',
  'Relay entries of a live lane: batches whose message is not known to be confirmed.',
  'lane',
);
export const relayOldestSeconds = gaugeFrom(
  'floodgate_relay_oldest_seconds',
  'Age of the oldest relay entry, 0 if there is none.',
  'lane',
);
export const unconfirmedOldestSeconds = gaugeFrom(
  'floodgate_reservation_unconfirmed_oldest_seconds',
  'Age of the oldest reservation that Postgres had not decided at the last sweep, once a minute; 0 if there was none.',
);
export const decisionLagSeconds = gaugeFrom(
  'floodgate_decision_lag_seconds',
  'For how long more than 256 reservations of a lane have waited for Postgres; the maximum of all lanes.',
);
export const admittedRatio = gaugeFrom(
  'floodgate_backpressure_admitted_ratio',
  'Backpressure: 1 if no reservations wait for Postgres, 0 if new ones are refused until it has caught up.',
);
export const redisUnits = gaugeFrom(
  'floodgate_redis_units',
  'Units of a live sale in Redis: available, and unsettled (held by unpaid orders).',
  'sale',
  'kind',
);
export const redisUp = gaugeFrom('floodgate_redis_up', '1 while Redis is connected and answers.');
export const redisMemoryBytes = gaugeFrom(
  'floodgate_redis_memory_bytes',
  'Memory of Redis: used, and the limit (0: none).',
  'kind',
);
export const redisEvictedKeys = gaugeFrom(
  'floodgate_redis_evicted_keys',
  'Keys that Redis has evicted since it started.',
);
export const redisMayEvict = gaugeFrom(
  'floodgate_redis_may_evict',
  '1 if Redis would evict keys instead of refusing writes. Evicted reservations are lost.',
);
export const redisLogFailed = gaugeFrom(
  'floodgate_redis_log_failed',
  '1 if the last write to the append-only file failed, or there is no such file.',
);
export const redisDelayedFsyncs = gaugeFrom(
  'floodgate_redis_delayed_fsyncs',
  'How often Redis had to wait for its disk since it started.',
);
export const clockSkewSeconds = gaugeFrom(
  'floodgate_clock_skew_seconds',
  'How far the clock of a server is ahead of this process.',
  'server',
);
export const republished = counter(
  'floodgate_republished_total',
  'Reservations published again, by relay, reaper or operator.',
  'by',
);
export const rowsSynced = counter(
  'floodgate_rows_synced_total',
  'Rows of Postgres by the result of their sync.',
  'outcome',
);
