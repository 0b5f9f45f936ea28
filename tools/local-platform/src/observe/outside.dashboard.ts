import type { Dashboard } from './dashboard.js';

/** A counter has no series before its first event. The panel then shows 0 instead of "No data". */
const perSecond = (name: string, by: string): string => `sum by (${by}) (rate(${name}[1m])) or on () vector(0)`;

/** The work with other systems. */
export const outsideDashboard: Dashboard = {
  title: 'Floodgate: providers, partners and merchants',
  panels: [
    {
      title: 'Calls to payment providers',
      unit: 'reqps',
      description: '`busy`: not made, because our budget was used up. `refused`: the provider answered with its limit.',
      queries: { '{{purpose}} {{outcome}}': perSecond('floodgate_provider_calls_total', 'purpose, outcome') },
    },
    {
      title: 'Notices of payment providers',
      unit: 'reqps',
      description: 'If all have a bad signature, the secret or the key is wrong.',
      queries: { '{{provider}} {{outcome}}': perSecond('floodgate_payment_notices_total', 'provider, outcome') },
    },
    {
      title: 'Questions about payments without a notice',
      unit: 'reqps',
      description: '`open` is normal: the buyer has not paid yet. `unavailable`: the provider does not answer.',
      queries: { '{{provider}} {{outcome}}': perSecond('floodgate_payment_asks_total', 'provider, outcome') },
    },
    {
      title: 'Payments that wait for the platform',
      unit: 'short',
      description: 'Near 0. They rise while a provider is slow, or its budget is used up.',
      queries: {
        'question overdue ({{provider}})': 'max by (provider) (floodgate_payments_unanswered)',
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
      title: 'Draws of raffles that wait for the beacon',
      alert: 'RaffleDrawWaits',
      unit: 's',
      description: "Time since the beacon's round was due.",
      queries: { '{{sale}}': 'max by (sale) (floodgate_raffle_draw_waiting_seconds) or on () vector(0)' },
    },
  ],
};
