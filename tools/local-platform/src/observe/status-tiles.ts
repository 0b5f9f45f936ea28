import {
  buyerSteps,
  healthStages,
  healthStates,
  type BuyerHealth,
  type HealthStageName,
  type HealthState,
} from '@floodgate/contracts';
import type { Tile } from './dashboard.js';

const valueOf = (state: HealthState): number => healthStates.indexOf(state);

/** The worst state of the selected installations. One without the series is unknown, so that a healthy one can't stand in for it. */
const worst = (series: string): string =>
  `max(${series} or on (namespace) ${valueOf('unknown')} * group by (namespace) (up{job="floodgate"}))`;

const firing = (matchers: string): string => `ALERTS{alertstate="firing", ${matchers}}`;

type Subject = readonly [title: string, details: string];

const steps: Readonly<Record<keyof BuyerHealth, Subject>> = {
  join: ['Joining', 'drop'],
  order: ['Getting an order', 'drop'],
  pay: ['Paying', 'outside'],
  email: ['Getting emails', 'outside'],
};

const stages: Readonly<Record<HealthStageName, Subject>> = {
  gateway: ['Gateway', 'service'],
  redis: ['Redis', 'stock-and-audit'],
  rabbitmq: ['RabbitMQ', 'queues'],
  order: ['Order service', 'drop'],
  postgres: ['Postgres', 'service'],
  provider: ['Payment provider', 'outside'],
  email: ['Email', 'outside'],
};

const stepTile = (step: keyof BuyerHealth): Tile => ({
  title: steps[step][0],
  description: 'Whether this step works for buyers. "Recovering" lasts until its backlog has drained.',
  details: steps[step][1],
  width: 6,
  query: worst(`floodgate_health{step="${step}"}`),
});

const stageTile = (stage: HealthStageName): Tile => ({
  title: stages[stage][0],
  description: 'Degraded or down only if a cause lies here, not if another stage holds it up.',
  details: stages[stage][1],
  width: 3,
  query: worst(`floodgate_health_stage{stage="${stage}"}`),
});

const overall = worst(
  `(floodgate_health or floodgate_health_stage or ${valueOf('degraded')} * floodgate_health_cause)`,
);
const withCause = (text: string, query: string): string => `label_replace(${query}, "cause", "${text}", "", "")`;

/** A cause is red if it stops buyers, and otherwise amber. This tile shows names, so even "Unknown" has to be a series. */
const causeTile: Tile = {
  title: 'Cause',
  description: 'What is broken. The console and `floodgate health` explain each cause, and name its runbook.',
  details: 'service',
  width: 24,
  legend: '{{cause}} {{subject}}',
  query: [
    `max by (cause, subject) (floodgate_health_failing or ${valueOf('degraded')} * floodgate_health_cause)`,
    withCause('None', `${overall} < ${valueOf('unknown')}`),
    withCause('Unknown', `vector(${valueOf('unknown')})`),
  ].join('\nor on () '),
};

const alertsTile: Tile = {
  title: 'Alerts',
  description: 'The most severe alert that is firing. Unknown if Prometheus does not evaluate the rules.',
  details: 'opening-minute',
  width: 3,
  texts: { ok: 'None', degraded: 'Warning', down: 'Paging' },
  query: [
    `${valueOf('down')} * group(${firing('severity="page"')})`,
    `${valueOf('degraded')} * group(${firing('severity="warn"')})`,
    worst(`${valueOf('ok')} * ${firing('alertname="Watchdog"')}`),
  ].join('\nor '),
};

/** The first screen shows the gateways' health verdict: what buyers experience, why, and each stage of the pipeline. */
export const statusTiles: readonly Tile[] = [
  ...buyerSteps.map(stepTile),
  causeTile,
  ...healthStages.map(stageTile),
  alertsTile,
];
