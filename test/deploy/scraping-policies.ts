import { metricsOf, type Rule, type RuleFile } from '../support/monitoring/promql.js';
import { apps, named, ofKind, selects, type Manifest } from './manifests.js';
import type { Policy } from './policies.js';

/** Where Prometheus must ask for a metric. */
interface Source {
  /** Of the pods; absent: that of the platform. */
  namespace?: string;
  labels: Record<string, string>;
  port: string;
  path?: string;
  /** RabbitMQ shows the metrics of single queues only if it is asked for their family. */
  family?: string;
}

const broker = { labels: { 'app.kubernetes.io/name': 'rabbitmq' }, port: 'prometheus' };
const certManager = { 'app.kubernetes.io/name': 'cert-manager', 'app.kubernetes.io/component': 'controller' };

/** The sources of metrics by the beginning of their names; the first match counts. A metric without a row fails the rule. */
const sourcesOf = (manifests: Manifest[]): [name: RegExp, sources: Source[]][] => [
  [/^(?:up$|floodgate_|nodejs_|process_)/, apps(manifests).map(({ labels }) => ({ labels, port: 'internal' }))],
  [/^rabbitmq_detailed_queue_messages/, [{ ...broker, path: '/metrics/detailed', family: 'queue_coarse_metrics' }]],
  [/^rabbitmq_(?!detailed)/, [broker]],
  [/^(?:cnpg|barman_cloud)_/, [{ labels: { 'cnpg.io/podRole': 'instance' }, port: 'metrics' }]],
  [/^certmanager_/, [{ namespace: 'cert-manager', labels: certManager, port: 'http-metrics' }]],
  // The chart kube-prometheus-stack scrapes kube-state-metrics by itself.
  [/^kube_cronjob_/, []],
  // Prometheus writes this series itself.
  [/^ALERTS$/, []],
];

const rulesOf = (manifests: Manifest[]): Rule[] =>
  ofKind(manifests, 'PrometheusRule').flatMap(({ spec }) => (spec as RuleFile).groups.flatMap(({ rules }) => rules));

/** Rules about the way from a fault to the chat. */
export const scrapingPolicies: Record<string, Policy> = {
  'every rule can fire with what the monitors scrape': (manifests) => {
    const rules = rulesOf(manifests);
    const table = sourcesOf(manifests);
    const isKnown = (metric: string): boolean =>
      rules.some(({ record }) => record === metric) ||
      (table.find(([name]) => name.test(metric))?.[1].every((source) => isScraped(manifests, source)) ?? false);
    const cronJobs = ofKind(manifests, 'CronJob').map(({ metadata }) => metadata.name as string);
    const hasSeries = ([, label, value]: RegExpExecArray): boolean =>
      label === 'job' ? value === 'floodgate' : cronJobs.includes(value!);
    return rules.flatMap(({ alert, record, expr }) =>
      [
        ...metricsOf(expr).filter((metric) => !isKnown(metric)),
        ...[...expr.matchAll(/\b(job|cronjob)="([^"]+)"/g)].filter((one) => !hasSeries(one)).map(([text]) => text),
      ].map((missing) => `${alert ?? record}: nothing scrapes ${missing}`),
    );
  },
  'every app pages when it has no pod': (manifests) => {
    const { expr } = rulesOf(manifests).find(({ alert }) => alert === 'ServiceDown')!;
    return apps(manifests)
      .filter(({ app }) => !new RegExp(`absent\\(up\\{[^}]*job="floodgate",service="${app}"\\}\\)`).test(expr))
      .map(({ name }) => name);
  },
  'every alert links to its runbook': (manifests) => {
    const { env } = named(manifests, 'Deployment/notification').spec.template.spec.containers[0];
    const { receivers } = named(manifests, 'AlertmanagerConfig/floodgate-chat').spec;
    const links: Record<string, string | undefined> = {
      notification: env.find(({ name }: Manifest) => name === 'RUNBOOK_LINK')?.value,
      Alertmanager: receivers.at(-1).slackConfigs[0].footer,
    };
    return Object.keys(links).filter((sender) => !/^https:\/\/\S+\/\{/.test(links[sender] ?? ''));
  },
};

function isScraped(manifests: Manifest[], { namespace, labels, port, path = '/metrics', family }: Source): boolean {
  return ofKind(manifests, 'PodMonitor').some(
    ({ metadata, spec }) =>
      (spec.namespaceSelector?.matchNames ?? [metadata.namespace]).includes(namespace ?? metadata.namespace) &&
      selects(spec.selector, labels) &&
      spec.podMetricsEndpoints.some(
        (endpoint: Manifest) =>
          endpoint.port === port &&
          (endpoint.path ?? '/metrics') === path &&
          (family === undefined || endpoint.params?.family?.includes(family)),
      ),
  );
}
