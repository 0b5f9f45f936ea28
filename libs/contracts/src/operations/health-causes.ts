import type { DoctorCheck } from './doctor.js';
import type { HealthCauseCode } from './health.js';

interface CauseRow {
  /** The check of `floodgate doctor` that reports it. */
  check: DoctorCheck;
  runbook: string;
  text: (subject: string | null, count: number | null) => string;
}

const counted = (count: number | null, one: string, many: string): string =>
  count === 1 ? `1 ${one}` : `${count} ${many}`;

/** Every cause that the health verdict can name. The doctor and the preflight checks use the same wording. */
export const healthCauses: Record<HealthCauseCode, CauseRow> = {
  'broker-down': {
    check: 'broker',
    runbook: 'docs/runbooks/broker-away.md',
    text: (services) => (services ? `RabbitMQ is unreachable from ${services}.` : 'RabbitMQ is down.'),
  },
  'broker-memory-alarm': {
    check: 'broker',
    runbook: 'docs/runbooks/broker-away.md',
    text: () => 'RabbitMQ is low on memory and is blocking messages.',
  },
  'broker-disk-alarm': {
    check: 'broker',
    runbook: 'docs/runbooks/broker-disk-full.md',
    text: () => 'RabbitMQ is low on disk space and is blocking messages.',
  },
  'postgres-down': {
    check: 'postgres',
    runbook: 'docs/runbooks/postgres-away.md',
    text: (services) => (services ? `Postgres is unreachable from ${services}.` : 'Postgres is down.'),
  },
  'table-locked': {
    check: 'postgres',
    runbook: 'docs/runbooks/transaction-old.md',
    text: (table) => `The Postgres table ${table} is locked by another session.`,
  },
  'redis-down': { check: 'redis', runbook: 'docs/runbooks/redis-away.md', text: () => 'Redis is down.' },
  'redis-full': {
    check: 'redis',
    runbook: 'docs/runbooks/redis-memory-high.md',
    text: () => 'Redis has reached maxmemory and is rejecting reservations.',
  },
  'redis-read-only': {
    check: 'redis',
    runbook: 'docs/runbooks/redis-log-failed.md',
    text: () => "Redis is rejecting writes, because it is a replica or can't write its append-only file.",
  },
  'service-down': {
    check: 'services',
    runbook: 'docs/runbooks/service-down.md',
    text: (service) => `The ${service} service is not responding.`,
  },
  'consumer-frozen': {
    check: 'services',
    runbook: 'docs/runbooks/service-down.md',
    text: (service, count) => `The ${service} service has ${counted(count, 'frozen instance', 'frozen instances')}.`,
  },
  'provider-down': {
    check: 'payments',
    runbook: 'docs/runbooks/provider-away.md',
    text: (provider) => `The payment provider ${provider} is down.`,
  },
  'email-server-down': {
    check: 'mail-server',
    runbook: 'docs/runbooks/mail-server-down.md',
    text: (stream) => `The email server is not accepting ${stream} emails.`,
  },
  'switched-off': {
    check: 'services',
    runbook: 'docs/operate/operations.md',
    text: (name) => `An operator has turned off the switch ${name}.`,
  },
  'dead-letters': {
    check: 'broker',
    runbook: 'docs/runbooks/dead-letter-waiting.md',
    text: (queue, count) => `RabbitMQ queue ${queue} has ${counted(count, 'dead letter', 'dead letters')}.`,
  },
  'messages-failing': {
    check: 'broker',
    runbook: 'docs/runbooks/messages-fail.md',
    text: (queue) => `Messages in RabbitMQ queue ${queue} keep failing.`,
  },
  'consumer-stuck': {
    check: 'broker',
    runbook: 'docs/runbooks/queue-stands-still.md',
    text: (queue, count) => `RabbitMQ queue ${queue} is stuck with ${counted(count, 'message', 'messages')}.`,
  },
  'outbox-stuck': {
    check: 'broker',
    runbook: 'docs/runbooks/outbox-stuck.md',
    text: (service, count) => `The ${service} service's outbox is stuck with ${counted(count, 'message', 'messages')}.`,
  },
  'stock-not-loaded': {
    check: 'redis',
    runbook: 'docs/runbooks/fence-active.md',
    text: () => "Redis is missing an open sale's stock.",
  },
  'orders-stalled': {
    check: 'services',
    runbook: 'docs/runbooks/line-stands-still.md',
    text: () => 'Orders are not being placed, although every server is responding.',
  },
  'emails-stalled': {
    check: 'mail-server',
    runbook: 'docs/runbooks/mails-wait.md',
    text: (_, count) => `${counted(count, 'email is', 'emails are')} waiting, and none is being sent.`,
  },
};
