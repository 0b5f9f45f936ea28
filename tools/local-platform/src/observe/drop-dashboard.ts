import type { Dashboard } from './dashboard.js';
import { highest, perSecond } from './queries.js';

/** Every place where a crowd can wait. No query falls back to 0, so a missing metric shows as "No data". */
export const dropDashboard: Dashboard = {
  title: 'Floodgate: drop',
  variables: { sale: 'floodgate_waiting_line_entries' },
  panels: [
    {
      title: 'Waiting entries',
      unit: 'short',
      description: 'Entries that have not won. They stay in the queue after a sell-out, in case units come back.',
      queries: { '{{sale}}': highest('max by (sale) (floodgate_waiting_line_entries{sale=~"$sale"})') },
    },
    {
      title: 'Dispatcher lag',
      alert: 'DispatcherBehind',
      unit: 's',
      description: 'Time since the dispatcher last caught up with the queue. Normally 0, except at the opening.',
      queries: { '{{sale}}': highest('max by (sale) (floodgate_dispatcher_lag_seconds{sale=~"$sale"})') },
    },
    {
      title: 'Login backlog',
      unit: 'short',
      description: "Login codes that are waiting to be sent. They go out at the email provider's rate.",
      queries: { codes: 'sum(max by (namespace) (floodgate_login_emails_waiting))' },
    },
    {
      title: 'Wait for a login code',
      alert: 'LoginBacklog',
      unit: 's',
      description: 'The expected wait for a guest who asks for a code now.',
      queries: { wait: 'max(floodgate_login_email_wait_seconds)' },
    },
    {
      title: 'Buyers waiting to pay',
      unit: 'short',
      description: "Buyers who have clicked Pay and are waiting for a turn within the provider's rate limit.",
      queries: { '{{provider}}': 'sum by (provider) (floodgate_payments_waiting)' },
    },
    {
      title: 'Wait for the payment provider',
      alert: 'PaymentBacklog',
      unit: 's',
      description: 'The expected wait for a buyer who clicks Pay now.',
      queries: { '{{provider}}': 'max by (provider) (floodgate_payment_wait_seconds)' },
    },
    {
      title: 'Edge connections',
      unit: 'short',
      description: 'One-server installation only. Near its limit, the proxy closes idle connections to make room.',
      queries: {
        open: 'sum(floodgate_edge_connections)',
        idle: 'sum(floodgate_edge_idle_connections)',
        limit: 'sum(floodgate_edge_connection_limit)',
      },
    },
    {
      title: 'Edge refusals',
      unit: 'reqps',
      description:
        "One-server installation only. The proxy's own refusals, which the gateway's metrics do not include.",
      queries: {
        'reason: {{reason}}': perSecond('floodgate_edge_refusals_total', 'reason'),
        'class: {{class}}': perSecond('floodgate_edge_refusals_total', 'class'),
      },
    },
  ],
};
