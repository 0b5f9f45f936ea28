import type { Dashboard, Panel } from './dashboard.js';
import { highest, perSecond, quantile } from './queries.js';

/** A counter has no series before its first event, and a gauge none without its feature. They show 0, but only while their service is up. */
const orZero = (service: string, query: string): string =>
  `${query} or on () 0 * group(up{job="floodgate", service="${service}"} == 1)`;
const events = (service: string, counter: string, by: string): string =>
  orZero(service, highest(perSecond(counter, by)));

export const providerLatency: Panel = {
  title: 'Duration of provider calls, p99',
  unit: 's',
  description: 'The slowest operations, including calls that failed. Buyers wait for `open`.',
  queries: {
    '{{provider}} {{operation}}': highest(quantile(0.99, 'floodgate_provider_call_seconds', 'provider, operation')),
  },
};

/** The work with other systems. */
export const outsideDashboard: Dashboard = {
  title: 'Floodgate: providers, mail, partners and merchants',
  panels: [
    {
      title: 'Checkouts by provider',
      unit: 'reqps',
      description:
        'Nearly all are `opened`. `unavailable`: the provider did not answer. `refused`: it rejected the checkout.',
      queries: { '{{provider}} {{outcome}}': highest(perSecond('floodgate_checkouts_total', 'provider, outcome')) },
    },
    providerLatency,
    {
      title: 'Calls to payment providers',
      unit: 'reqps',
      description: '`busy`: not made, because our budget was used up. `refused`: the provider answered with its limit.',
      queries: { '{{purpose}} {{outcome}}': events('order', 'floodgate_provider_calls_total', 'purpose, outcome') },
    },
    {
      title: 'Webhooks of payment providers',
      unit: 'reqps',
      description: 'If all have a bad signature, the secret or the key is wrong.',
      queries: { '{{provider}} {{outcome}}': events('order', 'floodgate_payment_webhooks_total', 'provider, outcome') },
    },
    {
      title: 'Polls of payments without a webhook',
      unit: 'reqps',
      description: '`open` is normal: the buyer has not paid yet. `unavailable`: the provider does not answer.',
      queries: { '{{provider}} {{outcome}}': events('order', 'floodgate_payment_polls_total', 'provider, outcome') },
    },
    {
      title: 'Payments that wait for the platform',
      unit: 'short',
      description: 'Near 0. They rise while a provider is slow, or its budget is used up.',
      queries: {
        'question overdue ({{provider}})': 'max by (provider) (floodgate_payment_polls_overdue)',
        'replaced, not closed': 'max(floodgate_replaced_payments_waiting)',
        'paid late': 'max(floodgate_late_payments_waiting)',
      },
    },
    {
      title: 'Refunds',
      unit: 'short',
      description: 'Waiting refunds fall to 0 by themselves. Those that a bank sent back need a person.',
      queries: { waiting: 'max(floodgate_refunds_waiting)', 'sent back': 'max(floodgate_refunds_failed)' },
    },
    {
      title: 'Oldest waiting refund',
      alert: 'SagaStuck',
      unit: 's',
      description: 'Time since the platform decided to return the money.',
      queries: { oldest: 'max(floodgate_refund_oldest_seconds)' },
    },
    {
      title: 'Mails',
      unit: 'reqps',
      description: 'Attempts by kind and outcome. Nearly all are `sent`.',
      queries: { '{{kind}} {{outcome}}': events('notification', 'floodgate_mails_total', 'kind, outcome') },
    },
    {
      title: 'Outages of the mail servers',
      unit: 'short',
      description: '1: the mails of this stream wait. `transactional`: also, no one can log in by mail.',
      queries: { '{{stream}}': orZero('notification', 'max by (stream) (floodgate_mail_server_down)') },
    },
    {
      title: 'Mails that have not left',
      unit: 'short',
      description: '`orders` is near 0, apart from buyers without an address. Reminders wait until their sale is near.',
      queries: {
        '{{queue}}': orZero('notification', 'max by (queue) (floodgate_mails_waiting)'),
        'orders without an address': orZero('notification', 'max(floodgate_mails_without_address)'),
        'dropped reminders': orZero('notification', 'max(floodgate_reminders_dropped)'),
      },
    },
    {
      title: 'Oldest waiting mail about an order',
      alert: 'MailsWait',
      unit: 's',
      description: "A few seconds. Mails that wait for a buyer's address or mailbox do not count.",
      queries: { oldest: orZero('notification', 'max(floodgate_mail_oldest_seconds)') },
    },
    {
      title: 'Work for partners and merchants',
      unit: 'short',
      description: 'Each falls to 0 by itself while the other side answers.',
      queries: {
        'orders of partners': 'max(floodgate_partner_tasks_waiting)',
        'events that webhooks refused': 'max(floodgate_webhook_events_refused)',
        'incomplete exports': 'max(floodgate_order_exports_waiting)',
      },
    },
    {
      title: 'Oldest waiting order of a partner',
      alert: 'PartnerWaits',
      unit: 's',
      description: 'It waits for its codes, or the partner refuses its callback.',
      queries: { oldest: 'max(floodgate_partner_task_oldest_seconds)' },
    },
    {
      title: 'Oldest event that a webhook refuses',
      alert: 'WebhookRefuses',
      unit: 's',
      description: 'An event is tried for three days.',
      queries: { oldest: 'max(floodgate_webhook_refusing_seconds)' },
    },
    {
      title: 'Oldest incomplete export',
      alert: 'ExportStuck',
      unit: 's',
      description: 'Time since a merchant asked for the file.',
      queries: { oldest: 'max(floodgate_order_export_oldest_seconds)' },
    },
    {
      title: 'Draws of raffles that wait for the witness or the beacon',
      alert: 'RaffleDrawWaits',
      unit: 's',
      description: "Time since the list's time stamp, or the beacon's round, was due.",
      queries: { '{{sale}}': orZero('order', highest('max by (sale) (floodgate_raffle_draw_waiting_seconds)')) },
    },
  ],
};
