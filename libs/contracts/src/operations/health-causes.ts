import { counted } from '../counted.js';
import type { DoctorCheck } from './doctor.js';
import type { HealthCauseCode } from './health.js';

interface CauseRow {
  /** The check of `floodgate doctor` that reports it. */
  check: DoctorCheck;
  runbook: string;
  text: (subject: string | null, count: number | null) => string;
}

const failingStep: Partial<Record<string, string>> = {
  join: 'Buyers are failing to join',
  order: 'Buyers are failing to order',
  pay: 'Buyers are failing to pay',
  email: 'Emails are failing',
  login: 'Staff logins are failing',
};

/** Every cause that the health verdict can name. The doctor and the preflight checks use the same wording. */
export const healthCauses: Record<HealthCauseCode, CauseRow> = {
  'broker-down': {
    check: 'broker',
    runbook: 'docs/runbooks/rabbitmq.md#rabbitmq-is-down-or-blocking-messages',
    text: (services) => (services ? `RabbitMQ is unreachable from ${services}.` : 'RabbitMQ is down.'),
  },
  'broker-memory-alarm': {
    check: 'broker',
    runbook: 'docs/runbooks/rabbitmq.md#rabbitmq-is-down-or-blocking-messages',
    text: () => 'RabbitMQ is low on memory and is blocking messages.',
  },
  'broker-disk-alarm': {
    check: 'broker',
    runbook: 'docs/runbooks/rabbitmq.md#the-disk-is-filling-up',
    text: () => 'RabbitMQ is low on disk space and is blocking messages.',
  },
  'postgres-down': {
    check: 'postgres',
    runbook: 'docs/runbooks/postgres.md#postgres-is-down-or-rejecting-writes',
    text: (services) => (services ? `Postgres is unreachable from ${services}.` : 'Postgres is down.'),
  },
  'postgres-out-of-connections': {
    check: 'postgres',
    runbook: 'docs/runbooks/postgres.md#postgres-is-down-or-rejecting-writes',
    text: () => 'Postgres has run out of connections.',
  },
  'postgres-rejects-writes': {
    check: 'postgres',
    runbook: 'docs/runbooks/postgres.md#postgres-is-down-or-rejecting-writes',
    text: () => 'Postgres is rejecting writes.',
  },
  'table-locked': {
    check: 'postgres',
    runbook: 'docs/runbooks/postgres.md#a-table-is-locked-or-a-transaction-is-old',
    text: (table) => `The Postgres table ${table} is locked by another session.`,
  },
  'redis-down': { check: 'redis', runbook: 'docs/runbooks/redis.md#redis-is-down', text: () => 'Redis is down.' },
  'redis-full': {
    check: 'redis',
    runbook: 'docs/runbooks/redis.md#memory-is-running-out',
    text: () => 'Redis has reached maxmemory and is rejecting reservations.',
  },
  'redis-read-only': {
    check: 'redis',
    runbook: 'docs/runbooks/redis.md#redis-cannot-write',
    text: () => 'Redis is rejecting writes.',
  },
  'service-down': {
    check: 'services',
    runbook: 'docs/runbooks/service-down.md',
    text: (service) => `The ${service} service is not responding.`,
  },
  'consumer-frozen': {
    check: 'services',
    runbook: 'docs/runbooks/service-down.md',
    text: (service, count) => `The ${service} service has ${counted(count ?? 0, 'frozen instance')}.`,
  },
  'provider-down': {
    check: 'payments',
    runbook: 'docs/runbooks/payment-provider.md#the-provider-is-down',
    text: (provider) => `The payment provider ${provider} is down.`,
  },
  'provider-failing': {
    check: 'payments',
    runbook: 'docs/runbooks/payment-provider.md#some-checkouts-fail',
    text: (provider) => `Checkouts are failing at the payment provider ${provider}.`,
  },
  'webhooks-missing': {
    check: 'payments',
    runbook: 'docs/runbooks/payment-provider.md#webhooks-are-missing-or-rejected',
    text: (provider) =>
      `Webhooks from the payment provider ${provider} aren't arriving, so payments are confirmed late.`,
  },
  'email-server-down': {
    check: 'mail-server',
    runbook: 'docs/runbooks/email.md#the-email-server-is-down',
    text: (stream) => `The email server is not accepting ${stream} emails.`,
  },
  'switched-off': {
    check: 'services',
    runbook: 'docs/operate/operations.md',
    text: (name) => `An operator has turned off the switch ${name}.`,
  },
  'dead-letters': {
    check: 'broker',
    runbook: 'docs/runbooks/messages.md#dead-letters',
    text: (queue, count) => `RabbitMQ queue ${queue} has ${counted(count ?? 0, 'dead letter')}.`,
  },
  'messages-failing': {
    check: 'broker',
    runbook: 'docs/runbooks/messages.md#messages-keep-failing',
    text: (queue) => `Messages in RabbitMQ queue ${queue} keep failing.`,
  },
  'consumer-stuck': {
    check: 'broker',
    runbook: 'docs/runbooks/messages.md#a-rabbitmq-queue-is-backed-up',
    text: (queue, count) => `RabbitMQ queue ${queue} is stuck with ${counted(count ?? 0, 'message')}.`,
  },
  'outbox-stuck': {
    check: 'broker',
    runbook: 'docs/runbooks/rabbitmq.md#an-outbox-is-stuck',
    text: (service, count) => `The ${service} service's outbox is stuck with ${counted(count ?? 0, 'message')}.`,
  },
  'sale-not-armed': {
    check: 'services',
    runbook: 'docs/operate/health.md',
    text: () => "A sale is past its opening time, but hasn't been armed. Its preflight checks say why.",
  },
  'stock-not-loaded': {
    check: 'redis',
    runbook: 'docs/runbooks/redis.md#lanes-are-closed',
    text: () => "Redis is missing an open sale's stock.",
  },
  'orders-stalled': {
    check: 'services',
    runbook: 'docs/runbooks/orders.md#no-orders-are-being-placed',
    text: () => 'Orders are not being placed, although every server is responding.',
  },
  'emails-stalled': {
    check: 'mail-server',
    runbook: 'docs/runbooks/email.md#emails-are-waiting',
    text: (_, count) => `${counted(count ?? 0, 'email is', 'emails are')} waiting, and none is being sent.`,
  },
  unexplained: {
    check: 'services',
    runbook: 'docs/operate/health.md',
    text: (step) => `${failingStep[step ?? '']}, and the cause is unknown.`,
  },
};
