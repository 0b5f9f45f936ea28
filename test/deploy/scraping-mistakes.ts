import { nameOf, named, type Manifest } from './manifests.js';
import { container, without, type Mistake } from './mistake.js';

const firing = 'every rule can fire with what the monitors scrape';

/** Mistakes that keep an alert from the team, and the rule that must find each. */
export const scrapingMistakes: Mistake[] = [
  ...['floodgate', 'rabbitmq', 'postgres', 'cert-manager'].map((name): Mistake => [
    `no monitor ${name}`,
    firing,
    (all) => without(all, (one) => nameOf(one) === `PodMonitor/${name}`),
  ]),
  [
    'a monitor that looks for cert-manager in our namespace',
    firing,
    (all) => {
      delete named(all, 'PodMonitor/cert-manager').spec.namespaceSelector;
    },
  ],
  [
    'a monitor that does not ask for the queues',
    firing,
    (all) => {
      delete named(all, 'PodMonitor/rabbitmq').spec.podMetricsEndpoints[1].params;
    },
  ],
  [
    'a job with another name than its alert knows',
    firing,
    (all) => {
      named(all, 'CronJob/pre-scale').metadata.name = 'scale-up';
    },
  ],
  [
    'a new service without an alert',
    'every app pages when it has no pod',
    (all) => {
      named(all, 'Deployment/fulfilment').metadata.name = 'shipping';
    },
  ],
  [
    'runbooks without an address',
    'every alert links to its runbook',
    (all) => without(container(all, 'notification').env, ({ name }: Manifest) => name === 'RUNBOOK_LINK'),
  ],
];
