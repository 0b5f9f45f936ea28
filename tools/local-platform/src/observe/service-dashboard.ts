import type { Dashboard } from './dashboard.js';
import { highest, perSecond, zeroIfGone } from './queries.js';

const up = 'up{job="floodgate", service=~"$service"}';

/** Processor, memory and requests of one service, and the servers that it needs. */
export const serviceDashboard: Dashboard = {
  title: 'Floodgate: one service',
  variables: { service: 'up{job="floodgate"}' },
  panels: [
    {
      title: 'Up',
      unit: 'short',
      description: 'The number of instances that answer Prometheus.',
      queries: { '{{service}}': `sum by (service) (${up}) or ${zeroIfGone(up, 'service')}` },
    },
    {
      title: 'CPU',
      unit: 'percentunit',
      description: 'One process can use little more than one core.',
      queries: {
        '{{service}} {{instance}}': highest('rate(process_cpu_seconds_total{service=~"$service"}[$__rate_interval])'),
      },
    },
    {
      title: 'Event loop is late by',
      alert: 'EventLoopSlow',
      unit: 's',
      description: 'p99; everything in the process is.',
      queries: { '{{service}} {{instance}}': highest('nodejs_eventloop_lag_p99_seconds{service=~"$service"}') },
    },
    {
      title: 'Memory',
      unit: 'bytes',
      description: 'Resident, and of it the heap.',
      queries: {
        'resident {{service}} {{instance}}': highest('process_resident_memory_bytes{service=~"$service"}'),
        'heap {{service}} {{instance}}': highest('nodejs_heap_size_used_bytes{service=~"$service"}'),
      },
    },
    {
      title: 'Garbage collection',
      unit: 'percentunit',
      description: 'Share of the time.',
      queries: { '{{kind}}': perSecond('nodejs_gc_duration_seconds_sum{service=~"$service"}', 'kind') },
    },
    {
      title: 'Requests to other services',
      unit: 'reqps',
      description: 'By outcome.',
      queries: {
        '{{request}} {{outcome}}': highest(
          perSecond('floodgate_requests_sent_total{service=~"$service"}', 'request, outcome'),
        ),
      },
    },
    {
      title: 'Requests handled',
      unit: 'reqps',
      description: 'By outcome.',
      queries: {
        '{{request}} {{outcome}}': highest(
          perSecond('floodgate_requests_handled_total{service=~"$service"}', 'request, outcome'),
        ),
      },
    },
    {
      title: 'Published',
      unit: 'reqps',
      description: 'By outcome; anything but confirmed is tried again.',
      queries: { '{{outcome}}': perSecond('floodgate_published_total{service=~"$service"}', 'outcome') },
    },
    {
      title: 'Link that publishes',
      unit: 'short',
      description: '1 for its state of now, and for the transport of requests and messages.',
      queries: {
        '{{state}}': 'max by (state) (floodgate_publisher_state{service=~"$service"})',
        'transport: {{transport}}': 'max by (transport) (floodgate_transport{service=~"$service"})',
      },
    },
    {
      title: 'Servers',
      unit: 'short',
      description: 'Whether Postgres and Redis answer; their clocks; the oldest transaction.',
      queries: {
        Postgres: 'max(floodgate_postgres_up)',
        Redis: 'max(floodgate_redis_up)',
        'clock of {{server}}': 'max by (server) (floodgate_clock_skew_seconds)',
        'oldest transaction': 'max(floodgate_postgres_oldest_transaction_seconds)',
      },
    },
  ],
};
