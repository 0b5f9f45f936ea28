import type { Dashboard } from './dashboard.js';
import { dropDashboard } from './drop-dashboard.js';
import { outsideDashboard, providerLatency } from './outside-dashboard.js';
import { furthestFromZero, highest, perSecond, quantile, zeroIfGone } from './queries.js';
import { serviceDashboard } from './service-dashboard.js';
import { statusTiles } from './status-tiles.js';

const ofQueue = '{queue=~"$queue"}';
const consumers = `floodgate_consumer_up${ofQueue}`;
const handled = (outcome: string): string => `floodgate_messages_handled_total{queue=~"$queue", outcome${outcome}}`;

/** All dashboards by file name. `npm run docs` writes the files. */
export const dashboards: Readonly<Record<string, Dashboard>> = {
  'opening-minute': {
    title: 'Floodgate: opening minute',
    tiles: statusTiles,
    panels: [
      {
        title: 'Pipeline',
        unit: 'reqps',
        description:
          'Requests include queue entries and bot checks. A queue sends only its winners to Redis, so orders can follow long after the requests.',
        queries: {
          requested: perSecond('floodgate_requests_total{class="reservations"}'),
          'sent to Redis': perSecond('floodgate_attempts_total'),
          reserved: perSecond('floodgate_attempts_total{word="reserved"}'),
          confirmed: perSecond('floodgate_reservations_confirmed_total'),
          committed: perSecond('floodgate_orders_total{state="PENDING"}'),
          paid: perSecond('floodgate_orders_total{state="PAID"}'),
          closed: perSecond('floodgate_orders_total{state="CLOSED"}'),
        },
      },
      {
        title: 'Firing alerts',
        unit: 'short',
        description: 'Only Watchdog, which always fires. Each alert has a runbook of the same name.',
        queries: { '{{alertname}} ({{severity}})': 'count by (alertname, severity) (ALERTS{alertstate="firing"})' },
      },
      {
        title: 'Refusals by code',
        unit: 'reqps',
        description:
          'Buyers in a queue wait instead of getting SOLD_OUT. UNAVAILABLE and OUTCOME_UNKNOWN are platform failures.',
        queries: {
          '{{code}}': highest(
            `${perSecond('floodgate_refusals_total', 'code')} > 0 or ${perSecond('floodgate_refusals_total{code="SOLD_OUT"}', 'code')}`,
          ),
        },
      },
      {
        title: 'What Redis answered',
        unit: 'reqps',
        description:
          'Results for direct reservations and queue winners. This does not measure demand for a sale with a queue.',
        queries: { '{{word}}': highest(perSecond('floodgate_attempts_total', 'word')) },
      },
      {
        title: 'Time to join a queue',
        unit: 's',
        description: 'From the arrival of an entry to its response, including timeouts. Empty while nobody joins.',
        queries: {
          p50: quantile(0.5, 'floodgate_queue_entry_seconds'),
          p99: quantile(0.99, 'floodgate_queue_entry_seconds'),
        },
      },
      {
        title: 'Response time of direct reservations',
        unit: 's',
        description:
          'Of the oldest attempt of each batch; the promise is 250 ms (p99). Empty while all buyers use a queue.',
        queries: {
          p50: quantile(0.5, 'floodgate_reserve_seconds'),
          p99: quantile(0.99, 'floodgate_reserve_seconds'),
        },
      },
      {
        title: 'From 202 to the order',
        alert: 'OrdersSlow',
        unit: 's',
        description: 'Time from the 202 to the order; the promise is 5 s (p99).',
        queries: {
          p50: quantile(0.5, 'floodgate_accepted_to_decided_seconds'),
          p99: quantile(0.99, 'floodgate_accepted_to_decided_seconds'),
        },
      },
      {
        title: 'Checkouts',
        unit: 'reqps',
        description: "The result of buyers' clicks on Pay. Nearly all are `opened`.",
        queries: { '{{outcome}}': perSecond('floodgate_checkouts_total', 'outcome') },
      },
      {
        title: 'Time to open a checkout',
        unit: 's',
        description: 'From a click on Pay to its response, including timeouts at 10 s. Empty while nobody pays.',
        queries: {
          p50: quantile(0.5, 'floodgate_checkout_seconds'),
          p99: quantile(0.99, 'floodgate_checkout_seconds'),
        },
      },
      providerLatency,
      {
        title: 'Wait to pay',
        alert: 'PaymentBacklog',
        unit: 's',
        description: "The expected wait for a turn within the provider's rate limit, without the call itself.",
        queries: { '{{provider}}': 'max by (provider) (floodgate_payment_wait_seconds)' },
      },
      {
        title: 'Units left in Redis',
        unit: 'short',
        description: 'Falls to 0 and stays, but for what comes back.',
        queries: { '{{sale}}': highest('max by (sale) (floodgate_redis_units{kind="available"})') },
      },
      {
        title: 'Under way, of what may be',
        alert: 'NearlyFull',
        unit: 'percentunit',
        description: 'At 1 requests of that class are refused as OVERLOADED.',
        queries: {
          '{{class}}': highest(
            'max by (class) (floodgate_in_flight / on (service, instance, class) floodgate_in_flight_limit)',
          ),
        },
      },
      {
        title: 'Waiting',
        unit: 'short',
        description:
          'Requests that the gateways have not read yet, attempts that they have not sent, batches in seckill, publishes without a confirm.',
        queries: {
          'requests waiting': 'sum(floodgate_requests_waiting)',
          'attempts waiting': 'sum(floodgate_attempts_waiting)',
          'batches in flight': 'sum(floodgate_reserve_batches_in_flight)',
          'publishes pending ({{service}})': 'sum by (service) (floodgate_publishes_pending)',
        },
      },
      {
        title: 'Confirm by the broker, p99',
        alert: 'ConfirmSlow',
        unit: 's',
        description: 'Each reservation waits for one; above 2 s the outcome is unknown.',
        queries: { '{{service}}': quantile(0.99, 'floodgate_confirm_seconds', 'service') },
      },
      {
        title: 'Backpressure: share admitted',
        unit: 'percentunit',
        description: 'At 0 new reservations are refused until orders are made of those that wait.',
        queries: { admitted: 'min(floodgate_backpressure_admitted_ratio)' },
      },
      {
        title: 'Waiting for an order',
        unit: 's',
        description: 'How long, in the lane that is furthest behind; at 30 s new reservations are refused.',
        queries: { longest: 'max(floodgate_decision_lag_seconds)' },
      },
      {
        title: 'Answers "not now"',
        alert: 'UnavailableFast',
        unit: 'percentunit',
        description: 'The error budget is 0.1 %.',
        queries: { '5 minutes': 'floodgate:unavailable:ratio_rate5m', '1 hour': 'floodgate:unavailable:ratio_rate1h' },
      },
      {
        title: 'Buyers in queues',
        unit: 'short',
        description: 'People waiting in all queues and waitlists. The drop dashboard shows each sale.',
        queries: { waiting: 'max(floodgate_waiting_line_length)' },
      },
      {
        title: 'Order rate limit',
        unit: 'short',
        description: 'The orders per second that an operator allows across all queues. 0 means no limit.',
        queries: {
          limit: 'max(floodgate_waiting_line_pace) * max(floodgate_waiting_line_limit{by="operator"})',
        },
      },
    ],
  },
  queues: {
    title: 'Floodgate: queues',
    variables: { queue: 'floodgate:queue_waiting' },
    panels: [
      {
        title: 'Waiting',
        unit: 'short',
        description:
          'Messages that wait for a consumer, or that it has taken up. Messages in retry tiers are not included.',
        queries: { '{{queue}}': highest(`max by (queue) (floodgate:queue_waiting${ofQueue})`) },
      },
      {
        title: 'Drained in',
        alert: 'QueueStandsStill',
        unit: 's',
        description: 'At the pace of the last minute, if nothing more came. A day: it does not move.',
        queries: { '{{queue}}': highest(`max by (queue) (floodgate:queue_drain_seconds${ofQueue})`) },
      },
      {
        title: 'Consuming',
        unit: 'short',
        description:
          '1 while a service consumes all the selected queues. 0 while it is down, or has paused because of an outage.',
        queries: {
          '{{service}}': `min by (service) (min by (namespace, service) (${consumers}) or ${zeroIfGone(consumers, 'namespace, service')})`,
        },
      },
      {
        title: 'RabbitMQ alarms',
        unit: 'short',
        description:
          'At 1, RabbitMQ is low on the resource and blocks publishers. Empty unless Prometheus scrapes RabbitMQ.',
        queries: { '{{resource}}': 'max by (resource) (floodgate:broker_alarm)' },
      },
      {
        title: 'Age when taken up, p99',
        alert: 'MessagesOld',
        unit: 's',
        description: 'Of the oldest message of each batch.',
        queries: { '{{queue}}': highest(quantile(0.99, 'floodgate_message_age_seconds', 'queue', ofQueue)) },
      },
      {
        title: 'Settled',
        unit: 'reqps',
        description: 'By queue.',
        queries: {
          '{{queue}}': highest(`${perSecond(handled('="done"'), 'queue')} or ${zeroIfGone(consumers, 'queue')}`),
        },
      },
      {
        title: 'Not done',
        unit: 'reqps',
        description: 'Tried again, split, or given up as dead letters.',
        queries: { '{{queue}} {{outcome}}': highest(perSecond(handled('!="done"'), 'queue, outcome')) },
      },
      {
        title: 'Failing again and again',
        unit: 'short',
        description: 'Failures of messages that had failed twice before, by their error; none.',
        queries: {
          '{{queue}}: {{error}}': `${highest(`sum by (queue, error) (floodgate_repeated_failures${ofQueue})`)} or on () 0 * group(${consumers})`,
        },
      },
      {
        title: 'In retry tiers',
        unit: 'short',
        description: 'They come again after 1 s, 10 s, a minute, ten minutes.',
        queries: {
          '{{queue}}': highest('max by (queue) (floodgate_queue_messages{queue=~"$queue", kind="retrying"})'),
        },
      },
      {
        title: 'Dead letters',
        unit: 'short',
        description: 'Dead letters without a decision, and those not yet in the table.',
        queries: {
          waiting: 'max(floodgate_dead_letters_waiting)',
          'not in the table': 'sum(max by (queue) (floodgate_queue_messages{kind="dead"}))',
        },
      },
      {
        title: 'Time in a handler, p99',
        unit: 's',
        description: 'Per batch.',
        queries: { '{{queue}}': highest(quantile(0.99, 'floodgate_handler_seconds', 'queue', ofQueue)) },
      },
      {
        title: 'Outboxes and relay: the oldest',
        unit: 's',
        description: 'Committed, or reserved, and not known to be with the broker.',
        queries: {
          'outbox of {{service}}': 'max by (service) (floodgate_outbox_oldest_seconds)',
          'relay {{lane}}': highest('max by (lane) (floodgate_relay_oldest_seconds)'),
        },
      },
    ],
  },
  'stock-and-audit': {
    title: 'Floodgate: stock and audit',
    variables: { sale: 'floodgate_stock_units' },
    panels: [
      {
        title: 'Units by fate',
        unit: 'short',
        description: 'The total of the selected sales. Together they add up to the quota.',
        // Every order instance reports every sale, so only one report per sale counts.
        queries: {
          '{{fate}}': 'sum by (fate) (max by (namespace, sale, fate) (floodgate_stock_units{sale=~"$sale"}))',
        },
      },
      {
        title: 'Units without a fate',
        alert: 'Oversold',
        unit: 'short',
        description: 'The invariant. Not 0: a fault.',
        queries: {
          'without a fate ({{sale}})': furthestFromZero(
            'max by (sale) (floodgate_stock_unaccounted_units{sale=~"$sale"})',
          ),
          'oversold ({{sale}})': highest('max by (sale) (floodgate_oversold_units{sale=~"$sale"})'),
        },
      },
      {
        title: 'Postgres less Redis',
        unit: 'short',
        description: 'Above 0 while reservations are under way; never below; 0 at rest.',
        queries: { '{{sale}}': furthestFromZero('max by (sale) (floodgate:available_difference{sale=~"$sale"})') },
      },
      {
        title: 'Single differences',
        unit: 'short',
        description:
          'Reservations and counters that differ between Redis and Postgres, by kind, and sales that could not be compared; 0.',
        queries: { '{{kind}}': 'max by (kind) (floodgate_drift)', 'sales unread': 'max(floodgate_drift_sales_unread)' },
      },
      {
        title: 'Oldest single difference',
        alert: 'RecordsDiffer',
        unit: 's',
        description: 'Above two minutes a person should look.',
        queries: { oldest: 'max(floodgate_drift_oldest_seconds)' },
      },
      {
        title: 'Orders by end',
        unit: 'reqps',
        description: 'Paid, or closed for which reason.',
        queries: {
          '{{state}} {{reason}}': highest(perSecond('floodgate_orders_total{state!="PENDING"}', 'state, reason')),
        },
      },
      {
        title: 'From 202 to paid or closed',
        unit: 's',
        description: 'At most the payment window and a little.',
        queries: {
          p50: quantile(0.5, 'floodgate_accepted_to_final_seconds'),
          p99: quantile(0.99, 'floodgate_accepted_to_final_seconds'),
        },
      },
      {
        title: 'Oldest unconfirmed reservation',
        alert: 'ReservationForgotten',
        unit: 's',
        description: 'As of the last sweep; above two minutes a person should look.',
        queries: { oldest: 'max(floodgate_reservation_unconfirmed_oldest_seconds)' },
      },
      {
        title: 'Closing late',
        alert: 'CloseLag',
        unit: 's',
        description: 'Of the oldest unpaid order past its time, and of the oldest that waits for its provider.',
        queries: { unpaid: 'max(floodgate_close_lag_seconds)', closing: 'max(floodgate_closing_oldest_seconds)' },
      },
      {
        title: 'Sagas that do not get on',
        unit: 'short',
        description: 'By what they wait for.',
        queries: { '{{kind}}': 'max by (kind) (floodgate_sagas_stuck)' },
      },
      {
        title: 'Fence',
        alert: 'FenceActive',
        unit: 'short',
        description: 'Lanes that are closed because Redis may have forgotten, and how often that was suspected.',
        queries: { 'closed lanes': 'max(floodgate_lanes_closed)', loads: 'sum(floodgate_lanes_loaded_total)' },
      },
      {
        title: 'Redis memory',
        alert: 'RedisMemoryHigh',
        unit: 'percentunit',
        description: 'At 1 it refuses reservations.',
        queries: {
          used: 'max(floodgate_redis_memory_bytes{kind="used"}) / max(floodgate_redis_memory_bytes{kind="limit"} > 0)',
        },
      },
    ],
  },
  drop: dropDashboard,
  outside: outsideDashboard,
  service: serviceDashboard,
};

/** All queries of a dashboard, with Grafana's variables unchanged. */
export const queriesOf = ({ panels }: Dashboard): string[] => panels.flatMap(({ queries }) => Object.values(queries));
