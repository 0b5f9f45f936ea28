/**
 * @seconds 10
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { freePort } from '@floodgate/platform/ports';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { parse, stringify } from 'yaml';

import { loadToolsConfig } from '../../tools/local-platform/src/config.js';
import { alertmanagerServer } from '../../tools/local-platform/src/observe/alertmanager-server.js';
import { rulesDir } from '../../tools/local-platform/src/observe/observer.js';
import {
  providePrometheus,
  type PrometheusPrograms,
} from '../../tools/local-platform/src/observe/prometheus-programs.js';
import { noteTrouble, SupervisedProcess } from '../../tools/local-platform/src/process/supervised-process.js';
import { files } from '../architecture/source.js';
import { eventually } from '../support/eventually.js';
import { withoutVariables, type RuleFile } from '../support/monitoring/promql.js';

const folder = mkdtempSync(path.join(tmpdir(), 'floodgate-monitoring-'));
let programs: PrometheusPrograms;
let alertmanager: SupervisedProcess | undefined;

beforeAll(async () => {
  programs = await providePrometheus(loadToolsConfig(), folder, () => undefined);
}, 400_000);
afterAll(async () => {
  await alertmanager?.stop();
  rmSync(folder, { recursive: true });
});

/** Starts Alertmanager with the shipped routes, and returns the URL of its alerts. Nothing listens for its notifications. */
async function startAlertmanager(): Promise<string> {
  const port = await freePort();
  const spec = alertmanagerServer({
    binary: programs.alertmanager!,
    port,
    notificationUrl: `http://127.0.0.1:${await freePort()}`,
    secret: 'unused',
    dataDir: folder,
    logFile: path.join(folder, 'log'),
    env: {},
  });
  alertmanager = new SupervisedProcess(
    spec,
    noteTrouble(() => undefined),
  );
  await alertmanager.start();
  return `http://127.0.0.1:${port}/api/v2/alerts`;
}

it('a reboot raises one alert, without hiding overselling or an outage that outlasts it', async () => {
  const url = await startAlertmanager();
  const rules = files('deploy/**/prometheus/rules/*.yaml').flatMap(({ text }) =>
    (parse(text) as RuleFile).groups.flatMap((group) => group.rules),
  );
  const post = async (names: string[], times: object = {}): Promise<void> => {
    const alerts = names.map((alertname) => ({
      labels: { alertname, ...rules.find(({ alert }) => alert === alertname)!.labels },
      ...times,
    }));
    const headers = { 'content-type': 'application/json' };
    expect((await fetch(url, { method: 'POST', headers, body: JSON.stringify(alerts) })).status).toBe(200);
  };
  const expectUnmuted = (names: string[]): Promise<void> =>
    eventually(async () => {
      const alerts = (await (await fetch(`${url}?inhibited=false`)).json()) as { labels: { alertname: string } }[];
      expect(alerts.map(({ labels }) => labels.alertname).sort()).toEqual(names);
    });
  const scenario = files('deploy/prometheus/tests/reboot.yaml')[0]!.text;
  const duringReboot = scenario.match(/(?<=labels: '\{alertname=")\w+/g)!;
  expect(duringReboot.length).toBeGreaterThan(10);

  await post(duringReboot);
  await expectUnmuted(['ServerRebooted']);
  await post(['Oversold', 'Watchdog']);
  await expectUnmuted(['Oversold', 'ServerRebooted', 'Watchdog']);
  await post(
    duringReboot.filter((name) => name !== 'BuyersFailing'),
    { endsAt: new Date() },
  );
  await expectUnmuted(['BuyersFailing', 'Oversold', 'Watchdog']);
});

/** Two instances in `shop` report the same two sales. The last sale has no namespace. */
const samples = {
  'floodgate_stock_units{namespace="shop",instance="a",sale="s1",fate="sold"}': 1,
  'floodgate_stock_units{namespace="shop",instance="b",sale="s1",fate="sold"}': 1,
  'floodgate_stock_units{namespace="shop",instance="a",sale="s2",fate="sold"}': 20,
  'floodgate_stock_units{namespace="shop",instance="b",sale="s2",fate="sold"}': 20,
  'floodgate_stock_units{namespace="staging",instance="c",sale="s3",fate="sold"}': 300,
  'floodgate_stock_units{instance="d",sale="s4",fate="sold"}': 4_000,
  'floodgate_available_difference{namespace="shop",sale="s1"}': 5,
  'floodgate_available_difference{namespace="staging",sale="s3"}': 60,
};

it.each([
  ['Units by fate', 'shop', 21],
  ['Units by fate', '.*', 4_321],
  ['Postgres less Redis', 'shop', 5],
])('the panel "%s" for the namespace %s shows %d', (title, namespace, value) => {
  const { panels } = JSON.parse(files('deploy/grafana/dashboards/stock-and-audit.json')[0]!.text) as {
    panels: { title: string; targets: { expr: string }[] }[];
  };
  const query = panels.find((panel) => panel.title === title)!.targets[0]!.expr.replaceAll('$namespace', namespace);
  const test = {
    interval: '1m',
    input_series: Object.entries(samples).map(([series, sample]) => ({ series, values: `${sample}x1` })),
    promql_expr_test: [
      { expr: `sum(${withoutVariables(query)})`, eval_time: '1m', exp_samples: [{ labels: '{}', value }] },
    ],
  };
  const file = path.join(folder, 'panel.yaml');
  writeFileSync(file, stringify({ rule_files: [path.join(rulesDir(), 'pipeline.yaml')], tests: [test] }));
  const { status, stderr } = spawnSync(programs.promtool, ['test', 'rules', file], { encoding: 'utf8' });
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
});
