import { limitOf } from './alert-limits.js';
import type { Tile } from './dashboard.js';
import { perSecond } from './queries.js';

const services = ['gateway', 'promotion', 'seckill', 'order', 'fulfilment', 'notification'];
const running = (service: string): string => `up{job="floodgate", service="${service}"} == 1`;
const together = (...queries: string[]): string => queries.join(' and on (namespace) ');
const firing = (matchers: string): string => `ALERTS{alertstate="firing", ${matchers}}`;
const checkouts = (outcome: string): string =>
  perSecond(`floodgate_checkouts_total{outcome=~"${outcome}"}`, 'namespace, provider');
const redisMemory =
  'floodgate_redis_memory_bytes{kind="used"} / ignoring (kind) (floodgate_redis_memory_bytes{kind="limit"} > 0)';

/** The first screen: what buyers experience, and then what it depends on. */
export const statusTiles: readonly Tile[] = [
  {
    title: 'Orders',
    description: 'Whether winners get their orders. Unknown while the order service, Postgres or Redis is down.',
    details: 'drop',
    failures: {
      Stalled: `floodgate_waiting_line_stalled_seconds > ${limitOf('LineStandsStill')}`,
      'Refusing buyers': 'floodgate_backpressure_admitted_ratio == 0',
    },
    warnings: {
      Slow: `floodgate_decision_lag_seconds > ${limitOf('OrdersSlow')}`,
      Behind: `floodgate_dispatcher_lag_seconds > ${limitOf('DispatcherBehind')}`,
    },
    evidence: together(
      'floodgate_waiting_line_stalled_seconds',
      'floodgate_postgres_up == 1',
      'floodgate_redis_up == 1',
    ),
  },
  {
    title: 'Payments',
    description:
      'Whether payment providers open checkouts. An outage of the platform or of email also pauses payment windows.',
    details: 'outside',
    failures: {
      'Provider down': 'floodgate:provider_down',
      'Checkouts refused': firing('alertname="CheckoutsRefused"'),
    },
    warnings: {
      'Checkouts failing': `${checkouts('refused|unavailable')} > ${checkouts('opened')}`,
      'Windows paused': 'floodgate_payment_clock_stopped_seconds > 0',
      Backlog: `floodgate_payment_wait_seconds > ${limitOf('PaymentBacklog')}`,
    },
    evidence: together('floodgate_postgres_up == 1', running('gateway')),
  },
  {
    title: 'Email',
    description: 'Whether buyers are being told. Unknown if the notification service is down or sends no email.',
    details: 'outside',
    failures: { 'Server down': 'floodgate_mail_server_down == 1' },
    warnings: {
      'Held in outbox': `floodgate_outbox_oldest_seconds{service="order"} > ${limitOf('OutboxStuck')}`,
      Delayed: `floodgate_mail_oldest_seconds > ${limitOf('MailsWait')}`,
      'Login backlog': `floodgate_login_email_wait_seconds > ${limitOf('LoginBacklog')}`,
    },
    evidence: together('floodgate_mail_server_down', 'floodgate_postgres_up == 1'),
  },
  {
    title: 'Alerts',
    description: 'The most severe alert that is firing. Unknown if Prometheus does not evaluate the rules.',
    details: 'opening-minute',
    failures: { Paging: firing('severity="page"') },
    warnings: { Warning: firing('severity="warn"') },
    evidence: firing('alertname="Watchdog"'),
  },
  {
    title: 'Services',
    description: 'Whether every service answers Prometheus.',
    details: 'service',
    failures: Object.fromEntries(
      services.map((name) => [`${name} down`, `up{job="floodgate"} unless on (namespace) ${running(name)}`]),
    ),
    warnings: { 'Instance down': 'up{job="floodgate"} == 0' },
    evidence: 'up{job="floodgate"}',
  },
  {
    title: 'Redis',
    description: 'As the seckill service sees it.',
    details: 'stock-and-audit',
    failures: {
      Down: 'max by (namespace) (floodgate_redis_up) == 0',
      Full: `${redisMemory} > 0.98`,
      'Lanes closed': 'floodgate_lanes_closed > 0',
    },
    warnings: { 'Low on memory': `${redisMemory} > ${limitOf('RedisMemoryHigh')}` },
    evidence: 'floodgate_redis_up',
  },
  {
    title: 'RabbitMQ',
    description: 'Unless Prometheus scrapes RabbitMQ, its alarms show as "Unavailable".',
    details: 'queues',
    failures: {
      'Memory alarm': 'floodgate:broker_alarm{resource="memory"} == 1',
      'Disk alarm': 'floodgate:broker_alarm{resource="disk"} == 1',
      Unavailable: 'floodgate_broker_away_seconds > 0',
    },
    warnings: {
      'Queue stuck': `min_over_time(floodgate:queue_drain_seconds[45s]) > ${limitOf('QueueStandsStill')}`,
      'Dead letters': 'floodgate_dead_letters_waiting > 0',
    },
    evidence: 'floodgate_broker_away_seconds',
  },
  {
    title: 'Postgres',
    description: 'As the order service sees it. A long transaction may be holding a lock.',
    details: 'service',
    failures: { 'Not answering': 'max by (namespace) (floodgate_postgres_up) == 0' },
    warnings: { 'Long transaction': `floodgate_postgres_oldest_transaction_seconds > ${limitOf('TransactionOld')}` },
    evidence: 'floodgate_postgres_up',
  },
];
