// Generates the PrometheusRules from deploy/prometheus/rules, and the AlertmanagerConfig from deploy/alertmanager.
// Then refreshes the chart's copies.
import { existsSync, readdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { parse, stringify } from 'yaml';
import { chartCopies } from './chart-copies.mjs';

const root = path.resolve(import.meta.dirname, '..');
export const rulesFile = path.join(root, 'k8s/components/monitoring/prometheus-rule.yaml');
export const routesFile = path.join(root, 'k8s/components/monitoring/alertmanager-config.yaml');
/** The overlay replaces it where a manifest contains it. */
const namespace = 'floodgate';

/** All files in a folder and its subfolders, as paths relative to the repository. */
const filesOf = (folder) =>
  readdirSync(path.join(root, folder), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.relative(root, path.join(entry.parentPath, entry.name)).replaceAll('\\', '/'))
    .sort();

/**
 * The rules of deploy/prometheus/rules as PrometheusRules, the format of the Prometheus operator: one with the alerts,
 * and one with the metrics that they share. The operator sends an alert to the AlertmanagerConfig of the namespace that
 * is in the alert's labels.
 */
export function prometheusRules() {
  // The operator's default of 30 s would delay each alert by up to a minute.
  const { evaluation_interval: interval } = readYaml('deploy/prometheus/prometheus.yaml').global;
  const groups = filesOf('deploy/prometheus/rules')
    .flatMap((file) => readYaml(file).groups)
    .map(({ name, rules }) => ({ name, interval, rules }));
  const rule = (name, groupsOfRule) => ({
    apiVersion: 'monitoring.coreos.com/v1',
    kind: 'PrometheusRule',
    metadata: { name },
    spec: { groups: groupsOfRule },
  });
  const alerts = groups
    .filter(({ rules }) => rules.every(({ alert }) => alert))
    .map((group) => ({
      ...group,
      rules: group.rules.map((one) => ({ ...one, labels: { namespace, ...one.labels } })),
    }));
  const metrics = groups.filter(({ rules }) => rules.every(({ record }) => record));
  if (alerts.length + metrics.length < groups.length) throw new Error('a group has alerts and recorded metrics');
  return generated('deploy/prometheus/rules', rule('floodgate', alerts), rule('floodgate-metrics', metrics));
}

/**
 * The routes of deploy/alertmanager as two AlertmanagerConfigs: one to notification, and one directly to the chat. The operator ignores a
 * whole AlertmanagerConfig if one of its Secrets is missing, so one way must not depend on the Secret of the other.
 */
export function alertmanagerConfig() {
  const { route, inhibit_rules: inhibitRules, receivers } = readYaml('deploy/alertmanager/alertmanager.yaml');
  const isDirect = ({ receiver }) => receiver === 'chat';
  const config = (name, spec) => ({
    apiVersion: 'monitoring.coreos.com/v1alpha1',
    kind: 'AlertmanagerConfig',
    metadata: { name },
    spec,
  });
  const webhook = {
    url: `http://notification.${namespace}.svc:9464/alerts`,
    sendResolved: true,
    httpConfig: { authorization: { type: 'Bearer', credentials: { name: 'floodgate-alerts', key: 'ALERTS_SECRET' } } },
  };
  const [{ title, text, footer }] = receivers.find(({ name }) => name === 'chat').slack_configs;
  const slack = { apiURL: { name: 'floodgate-chat', key: 'URL' }, sendResolved: true, title, text, footer };
  return generated(
    'deploy/alertmanager',
    config('floodgate', {
      route: routeOf({ ...route, routes: route.routes.filter((one) => !isDirect(one)) }, 'notification'),
      inhibitRules: inhibitRules.map((rule) => ({
        sourceMatch: matchersOf(rule.source_matchers),
        targetMatch: matchersOf(rule.target_matchers),
        ...(rule.equal ? { equal: rule.equal } : {}),
      })),
      receivers: [{ name: 'notification', webhookConfigs: [webhook] }],
    }),
    config('floodgate-chat', {
      route: {
        receiver: 'none',
        groupBy: route.group_by,
        routes: route.routes.filter(isDirect).map((one) => routeOf(one, 'chat')),
      },
      receivers: [{ name: 'none' }, { name: 'chat', slackConfigs: [slack] }],
    }),
  );
}

const matchersOf = (texts) =>
  texts.map((text) => {
    const [, name, matchType, value] = /^(\w+) (=~?) "([\w|]+)"$/.exec(text);
    return { name, value, matchType };
  });

const routeOf = ({ matchers, routes, ...times }, receiver) => ({
  ...(matchers ? { matchers: matchersOf(matchers) } : {}),
  receiver,
  ...(times.group_by ? { groupBy: times.group_by } : {}),
  ...(times.group_wait ? { groupWait: times.group_wait } : {}),
  ...(times.group_interval ? { groupInterval: times.group_interval } : {}),
  ...(times.repeat_interval ? { repeatInterval: times.repeat_interval } : {}),
  ...(routes ? { routes: routes.map((one) => routeOf(one, receiver)) } : {}),
});

const readYaml = (file) => parse(readFileSync(path.join(root, file), 'utf8'));

const generated = (source, ...manifests) =>
  `# Made of ${source} by node k8s/render.mjs.\n${manifests.map((one) => stringify(one, { lineWidth: 0 })).join('---\n')}`;

// The real path, because the script may be called through a symbolic link.
if (
  existsSync(process.argv[1] ?? '') &&
  realpathSync(process.argv[1]) === realpathSync(fileURLToPath(import.meta.url))
) {
  writeFileSync(rulesFile, prometheusRules());
  writeFileSync(routesFile, alertmanagerConfig());
  for (const [name, read] of Object.entries(chartCopies())) writeFileSync(path.join(root, name), read());
}
