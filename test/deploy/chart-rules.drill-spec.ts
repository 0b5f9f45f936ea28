/**
 * @seconds 25
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { parse } from 'yaml';
import { loadToolsConfig } from '../../tools/local-platform/src/config.js';
import { providePrometheus } from '../../tools/local-platform/src/observe/prometheus-programs.js';
import { files } from '../architecture/source.js';
import type { RuleFile } from '../support/monitoring/promql.js';
import { chartServices } from './chart-schema.js';
import { exampleFile, ofKind, template } from './manifests.js';

interface Series {
  series: string;
  values: string;
}
interface Case {
  input_series: Series[];
  alert_rule_test?: { alertname: string; exp_alerts: { exp_labels: object }[] }[];
}

const folder = mkdtempSync(path.join(tmpdir(), 'floodgate-chart-rules-'));
let promtool: string;
beforeAll(async () => {
  ({ promtool } = await providePrometheus(loadToolsConfig(), folder, () => undefined));
}, 400_000);
afterAll(() => rmSync(folder, { recursive: true }));

function groupsOf(namespace: string, values: string): RuleFile['groups'] {
  const options = ['--namespace', namespace, '--values', exampleFile('minimal'), '--set', 'monitoring.rules=true'];
  const manifests = template([...options, '--set', values]);
  return ofKind(manifests, 'PrometheusRule').flatMap(({ spec }) => (spec as RuleFile).groups);
}
const serversOf = (namespace: string): string =>
  `monitoring.brokerNamespace=${namespace}-broker,monitoring.postgresNamespace=${namespace}-postgres`;
const shop = groupsOf('shop', serversOf('shop'));
const staging = groupsOf('staging', serversOf('staging'));

/** Runs the cases with the shop's alerts that they name, and with the recording rules of both installations. */
function run(tests: Case[], evaluationInterval: string, groups = shop): { status: number | null; stderr: string } {
  const tested = new Set(tests.flatMap((one) => one.alert_rule_test ?? []).map(({ alertname }) => alertname));
  const own = groups.flatMap(({ rules }) => rules);
  const recording = [...own, ...staging.flatMap(({ rules }) => rules)].filter(({ record }) => record);
  const rules = [...recording, ...own.filter(({ alert }) => alert && tested.has(alert))];
  const file = { rule_files: ['rules.yaml'], evaluation_interval: evaluationInterval, tests };
  writeFileSync(path.join(folder, 'rules.yaml'), JSON.stringify({ groups: [{ name: 'all', rules }] }));
  writeFileSync(path.join(folder, 'test.yaml'), JSON.stringify(file));
  const { status, stderr } = spawnSync(promtool, ['test', 'rules', 'test.yaml'], { cwd: folder, encoding: 'utf8' });
  return { status, stderr };
}
const passed = { status: 0, stderr: '' };

/** Moves series into an installation whose servers have namespaces of their own. Series of other namespaces stay where they are. */
const inInstallation = (installation: string, all: Series[]): Series[] =>
  all.flatMap(({ series, values }) => {
    const [, metric, labels = ''] = /^([\w:]+)(?:\{(.*)\})?$/.exec(series)!;
    if (/namespace="(?!floodgate")/.test(labels)) return installation === 'shop' ? [{ series, values }] : [];
    const server = metric!.startsWith('rabbitmq') ? '-broker' : /^(?:cnpg|barman)/.test(metric!) ? '-postgres' : '';
    const others = labels.replace(/namespace="floodgate",?/, '');
    return [{ series: `${metric}{namespace="${installation}${server}",${others}}`, values }];
  });

/** The series whose presence or good value could hide another installation's outage. */
const healthy: Series[] = [
  ...chartServices.map((service) => `up{job="floodgate",service="${service}"}`),
  ...chartServices.map((service) => `floodgate_publisher_state{state="up",service="${service}"}`),
  'floodgate_postgres_up',
  'floodgate_redis_up',
]
  .map((series) => ({ series, values: '1x700' }))
  .concat(
    ['floodgate_watchdog_alerts_total{delivery="works"}', 'floodgate_orders_total{state="PAID"}'].map((series) => ({
      series,
      values: '0+100x700',
    })),
  );

const caseFiles = files('deploy/prometheus/tests/*.yaml')
  .filter((file) => !/\/(?:edge|reboot|namespaces)\.yaml$/.test(file.path))
  .map(
    (file) => [path.basename(file.path), parse(file.text) as { evaluation_interval: string; tests: Case[] }] as const,
  );

it.each(caseFiles)('the chart passes %s beside a healthy installation and a broken one', (_name, file) => {
  // The broken one has the faults of all the file's cases at once. Where they share a series, the first case counts.
  const faults = file.tests.flatMap((one) => one.input_series).toReversed();
  const broken = [...new Map(inInstallation('staging', faults).map((one) => [one.series, one])).values()];
  const tests = file.tests
    .filter((one) => one.alert_rule_test)
    .map((one) => ({
      ...one,
      input_series: [...inInstallation('shop', one.input_series), ...inInstallation('demo', healthy), ...broken],
      promql_expr_test: [],
      alert_rule_test: one.alert_rule_test!.map((check) => ({
        ...check,
        exp_alerts: check.exp_alerts.map((alert) => ({
          ...alert,
          exp_labels: { ...alert.exp_labels, namespace: 'shop' },
        })),
      })),
    }));
  expect(run(tests, file.evaluation_interval)).toEqual(passed);
});

it('on a shared broker, the shop counts only the queues of its own virtual host and prefix', () => {
  const queue = (vhost: string, prefix: string, messages: number): Series => ({
    series: `rabbitmq_detailed_queue_messages{namespace="data",vhost="${vhost}",queue="${prefix}.order.place-order"}`,
    values: `${messages}x2`,
  });
  const waiting = { labels: 'floodgate:queue_waiting{namespace="shop",queue="order.place-order"}', value: 1 };
  const test = {
    interval: '1m',
    input_series: [queue('eu.shop', 'live', 1), queue('eu-shop', 'live', 20), queue('eu.shop', 'floodgate', 300)],
    promql_expr_test: [{ expr: 'floodgate:queue_waiting', eval_time: '1m', exp_samples: [waiting] }],
  };
  const values = 'monitoring.brokerNamespace=data,monitoring.brokerVhost=eu.shop,settings.NAMESPACE=live';
  expect(run([test], '1m', groupsOf('shop', values))).toEqual(passed);
});

it('a certificate is found when cert-manager is scraped without honorLabels', () => {
  const expiring = (namespace: string): Series => ({
    series: `certmanager_certificate_expiration_timestamp_seconds{namespace="cert-manager",exported_namespace="${namespace}",name="${namespace}-tls"}`,
    values: '86400x70',
  });
  const test = {
    interval: '1m',
    input_series: [expiring('shop'), expiring('staging')],
    alert_rule_test: [{ alertname: 'CertificateExpires', eval_time: '1m', exp_alerts: [] }],
    promql_expr_test: [
      {
        expr: 'count by (name) (ALERTS{alertstate="firing"})',
        eval_time: '65m',
        exp_samples: [{ labels: '{name="shop-tls"}', value: 1 }],
      },
    ],
  };
  expect(run([test], '1m')).toEqual(passed);
});
