/**
 * @seconds 15
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { buyerSteps, healthStages, healthStates, type HealthState } from '@floodgate/contracts';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { loadToolsConfig } from '../../tools/local-platform/src/config.js';
import { rulesDir } from '../../tools/local-platform/src/observe/observer.js';
import { providePrometheus } from '../../tools/local-platform/src/observe/prometheus-programs.js';
import { files } from '../architecture/source.js';
import { withoutVariables } from '../support/monitoring/promql.js';

interface Panel {
  title: string;
  type: string;
  targets: { expr: string }[];
  fieldConfig: { defaults: { mappings: { options: Record<string, { text: string }> }[] } };
}
/** Values in promtool's notation, by series. A number holds for the whole test. */
type Samples = Record<string, number | string>;

const folder = mkdtempSync(path.join(tmpdir(), 'floodgate-dashboards-'));
let promtool: string;
beforeAll(async () => {
  ({ promtool } = await providePrometheus(loadToolsConfig(), folder, () => undefined));
}, 400_000);
afterAll(() => rmSync(folder, { recursive: true }));

const panelsOf = (name: string): Panel[] =>
  (JSON.parse(files(`deploy/grafana/dashboards/${name}.json`)[0]!.text) as { panels: Panel[] }).panels;

/** Evaluates queries after one minute, with all installations selected. @returns promtool's complaints */
function differences(samples: Samples, expected: [panel: Panel, values: Record<string, number>][]): string {
  const test = {
    interval: '5s',
    input_series: Object.entries(samples).map(([series, values]) => ({
      series,
      values: typeof values === 'number' ? `${values}x12` : values,
    })),
    promql_expr_test: expected.map(([{ title, targets }, values]) => ({
      expr: `# ${title}\n${withoutVariables(targets[0]!.expr)}`,
      eval_time: '1m',
      exp_samples: Object.entries(values).map(([labels, value]) => ({ labels, value })),
    })),
  };
  const file = { rule_files: [path.join(rulesDir(), 'pipeline.yaml')], evaluation_interval: '5s', tests: [test] };
  writeFileSync(path.join(folder, 'test.yaml'), JSON.stringify(file));
  const { status, stderr } = spawnSync(promtool, ['test', 'rules', 'test.yaml'], { cwd: folder, encoding: 'utf8' });
  return status === 0 ? '' : `failed: ${stderr}`;
}

const gateway = 'up{job="floodgate",service="gateway"}';
const watchdog = 'ALERTS{alertname="Watchdog",alertstate="firing",severity="ticket"}';
const step = (name: string, instance = 'a'): string => `floodgate_health{instance="${instance}",step="${name}"}`;
const stage = (name: string, instance = 'a'): string =>
  `floodgate_health_stage{instance="${instance}",stage="${name}"}`;
const cause = (code: string, at: string, subject = '', instance = 'a'): string =>
  `floodgate_health_cause{instance="${instance}",cause="${code}",stage="${at}",subject="${subject}"}`;
const failing = (name: string, code: string, subject = '', instance = 'a'): string =>
  `floodgate_health_failing{instance="${instance}",step="${name}",cause="${code}",subject="${subject}"}`;
const state = (name: HealthState): number => healthStates.indexOf(name);
const verdict = [...buyerSteps.map((name) => step(name)), ...healthStages.map((name) => stage(name))];
const healthy: Samples = {
  [gateway]: 1,
  [watchdog]: 1,
  ...Object.fromEntries(verdict.map((one) => [one, state('ok')])),
};
const inNamespace = (namespace: string, samples: Samples): Samples =>
  Object.fromEntries(
    Object.entries(samples).map(([series, values]) => [series.replace('{', `{namespace="${namespace}",`), values]),
  );
const gone = '1x8 stale';
const stats = panelsOf('opening-minute').filter(({ type }) => type === 'stat');
const causeTile = stats.find(({ title }) => title === 'Cause')!;
const tiles = stats.filter((tile) => tile !== causeTile);
const noCause = { '{cause="None"}': state('ok') };
const unknownCause = { '{cause="Unknown"}': state('unknown') };

it('without any data, no tile has a state, and the cause is unknown', () => {
  expect(tiles).toHaveLength(12);
  expect(
    differences({}, [[causeTile, unknownCause], ...tiles.map((tile): [Panel, Record<string, number>] => [tile, {}])]),
  ).toBe('');
});

it.each<[string, Samples, Record<string, string>, Record<string, number>]>([
  ['nothing is wrong', {}, {}, noCause],
  [
    'the provider hangs',
    {
      [step('pay')]: state('down'),
      [stage('provider')]: state('down'),
      [cause('provider-down', 'provider', 'stripe')]: 1,
      [failing('pay', 'provider-down', 'stripe')]: state('down'),
      'ALERTS{alertname="BuyersFailing",alertstate="firing",severity="page"}': 1,
      'ALERTS{alertname="PaymentBacklog",alertstate="firing",severity="warn"}': 1,
    },
    { Paying: 'Down', 'Payment provider': 'Down', Alerts: 'Paging' },
    { '{cause="provider-down",subject="stripe"}': state('down') },
  ],
  [
    'a table is locked, and there are dead letters',
    {
      [step('order')]: state('down'),
      [step('pay')]: state('down'),
      [stage('postgres')]: state('down'),
      [stage('rabbitmq')]: state('degraded'),
      [cause('table-locked', 'postgres', 'orders.orders')]: 1,
      [failing('order', 'table-locked', 'orders.orders')]: state('down'),
      [cause('dead-letters', 'rabbitmq', 'order.place-order')]: 1,
      'ALERTS{alertname="TransactionOld",alertstate="firing",severity="warn"}': 1,
    },
    { 'Getting an order': 'Down', Paying: 'Down', Postgres: 'Down', RabbitMQ: 'Degraded', Alerts: 'Warning' },
    {
      '{cause="table-locked",subject="orders.orders"}': state('down'),
      '{cause="dead-letters",subject="order.place-order"}': state('degraded'),
    },
  ],
  [
    'only a second gateway sees that Redis is full',
    {
      [step('order', 'b')]: state('down'),
      [stage('redis', 'b')]: state('down'),
      [cause('redis-full', 'redis', '', 'b')]: 1,
      [failing('order', 'redis-full', '', 'b')]: state('down'),
    },
    { 'Getting an order': 'Down', Redis: 'Down' },
    { '{cause="redis-full"}': state('down') },
  ],
  [
    'a backlog is draining',
    { [step('email')]: state('recovering') },
    { 'Getting emails': 'Recovering' },
    { '{cause="None"}': state('recovering') },
  ],
  ["a stage can't be measured", { [stage('redis')]: state('unknown') }, { Redis: 'Unknown' }, unknownCause],
  [
    'no gateway reports',
    { [gateway]: 0, ...Object.fromEntries(verdict.map((one) => [one, '0x8 stale'])) },
    { ...Object.fromEntries(tiles.map(({ title }) => [title, 'Unknown'])), Alerts: 'None' },
    unknownCause,
  ],
  ['its rules are not evaluated', { [watchdog]: gone }, { Alerts: 'Unknown' }, noCause],
])('the tiles when %s, beside a healthy installation', (_situation, changes, shown, causes) => {
  const samples = { ...inNamespace('shop', { ...healthy, ...changes }), ...inNamespace('staging', healthy) };
  const expected = tiles.map((tile): [Panel, Record<string, number>] => {
    const text = shown[tile.title] ?? (tile.title === 'Alerts' ? 'None' : 'OK');
    const [value] = Object.entries(tile.fieldConfig.defaults.mappings[0]!.options).find(
      ([, one]) => one.text === text,
    )!;
    return [tile, { '{}': Number(value) }];
  });
  expect(differences(samples, [...expected, [causeTile, causes]])).toBe('');
});

it('a graph of stock differences keeps the sale that is furthest below 0', () => {
  const sales = [1, 2, 3, 4, 5, 6, 7, 8, -9];
  const samples = Object.fromEntries(sales.map((n) => [`floodgate_stock_unaccounted_units{sale="s${n}"}`, n]));
  const panel = panelsOf('stock-and-audit').find(({ title }) => title === 'Units without a fate')!;
  expect(differences(samples, [[panel, Object.fromEntries(sales.slice(1).map((n) => [`{sale="s${n}"}`, n]))]])).toBe(
    '',
  );
});

const queuePanel = (title: string): Panel => panelsOf('queues').find((panel) => panel.title === title)!;

it("a dead consumer's lines drop to 0", () => {
  const samples = {
    'floodgate_consumer_up{namespace="shop",service="notification",queue="notification.tell-buyer"}': gone,
    'floodgate_consumer_up{namespace="staging",service="notification",queue="notification.tell-buyer"}': 1,
  };
  expect(
    differences(samples, [
      [queuePanel('Consuming'), { '{service="notification"}': 0 }],
      [queuePanel('Settled'), { '{queue="notification.tell-buyer"}': 0 }],
    ]),
  ).toBe('');
});

it('a graph keeps the eight queues with the highest peaks, even one that has drained', () => {
  const steady = [1, 2, 3, 4, 5, 6, 7, 8, 9];
  const samples = {
    ...Object.fromEntries(steady.map((n) => [`floodgate_queue_messages{kind="ready",queue="q${n}"}`, n])),
    'floodgate_queue_messages{kind="ready",queue="drained"}': '0 500 0x10',
  };
  const shown = Object.fromEntries(steady.slice(2).map((n) => [`{queue="q${n}"}`, n]));
  expect(differences(samples, [[queuePanel('Waiting'), { ...shown, '{queue="drained"}': 0 }]])).toBe('');
});
