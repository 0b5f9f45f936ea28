/**
 * @seconds 15
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { loadToolsConfig } from '../../tools/local-platform/src/config.js';
import { rulesDir } from '../../tools/local-platform/src/observe/observer.js';
import { providePrometheus } from '../../tools/local-platform/src/observe/prometheus-programs.js';
import { files } from '../architecture/source.js';
import { withoutVariables } from '../support/monitoring/promql.js';
import { chartServices } from './chart-schema.js';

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

const up = (service: string): string => `up{job="floodgate",service="${service}"}`;
const healthy: Samples = {
  ...Object.fromEntries(chartServices.map((service) => [up(service), 1])),
  'ALERTS{alertname="Watchdog",alertstate="firing",severity="ticket"}': 1,
  'floodgate_postgres_up{service="order"}': 1,
  'floodgate_redis_up{service="seckill"}': 1,
  'floodgate_redis_memory_bytes{kind="used"}': 10,
  'floodgate_redis_memory_bytes{kind="limit"}': 100,
  'floodgate_broker_away_seconds{service="order"}': 0,
  'floodgate_waiting_line_stalled_seconds{service="order"}': 0,
  'floodgate_mail_server_down{stream="transactional"}': 0,
};
const inNamespace = (namespace: string, samples: Samples): Samples =>
  Object.fromEntries(
    Object.entries(samples).map(([series, values]) => [series.replace('{', `{namespace="${namespace}",`), values]),
  );
const gone = '1x8 stale';
const tiles = panelsOf('opening-minute').filter(({ type }) => type === 'stat');

it('without any data, no tile has a value', () => {
  expect(tiles).toHaveLength(8);
  expect(
    differences(
      {},
      tiles.map((tile) => [tile, {}]),
    ),
  ).toBe('');
});

it.each<[string, Samples, Record<string, string>]>([
  ['nothing is wrong', {}, {}],
  [
    'the provider hangs',
    {
      'floodgate_checkouts_total{provider="stripe",outcome="opened"}': 0,
      'floodgate_checkouts_total{provider="stripe",outcome="unavailable"}': '0+5x12',
      'floodgate_payment_clock_stopped_seconds{service="order"}': 20,
      'ALERTS{alertname="ProviderAway",alertstate="firing",severity="page"}': 1,
    },
    { Payments: 'Provider down', Alerts: 'Paging' },
  ],
  [
    'RabbitMQ is low on memory',
    {
      'rabbitmq_alarms_memory_used_watermark{job="rabbitmq"}': 1,
      'floodgate_broker_away_seconds{service="order"}': 40,
      'floodgate_outbox_oldest_seconds{service="order"}': 40,
    },
    { RabbitMQ: 'Memory alarm', Email: 'Held in outbox' },
  ],
  ['Redis is full', { 'floodgate_redis_memory_bytes{kind="used"}': 100 }, { Redis: 'Full' }],
  [
    'the notification service has no pod',
    { [up('notification')]: gone, 'floodgate_mail_server_down{stream="transactional"}': '0x8 stale' },
    { Services: 'notification down', Email: 'Unknown' },
  ],
  [
    'a table is locked',
    {
      'floodgate_waiting_line_stalled_seconds{service="order"}': 70,
      'floodgate_postgres_oldest_transaction_seconds{service="order"}': 70,
    },
    { Orders: 'Stalled', Postgres: 'Long transaction' },
  ],
  [
    'Postgres is down',
    { 'floodgate_postgres_up{service="order"}': 0 },
    { Postgres: 'Not answering', Orders: 'Unknown', Payments: 'Unknown', Email: 'Unknown' },
  ],
  [
    'seckill hangs',
    { [up('seckill')]: 0, 'floodgate_redis_up{service="seckill"}': gone },
    { Services: 'seckill down', Redis: 'Unknown', Orders: 'Unknown' },
  ],
])('the tiles when %s, beside a healthy installation', (_situation, changes, shown) => {
  const samples = { ...inNamespace('shop', { ...healthy, ...changes }), ...inNamespace('staging', healthy) };
  const expected = tiles.map((tile): [Panel, Record<string, number>] => {
    const text = shown[tile.title] ?? 'OK';
    const state = Object.entries(tile.fieldConfig.defaults.mappings[0]!.options).find(([, one]) => one.text === text);
    return [tile, text === 'Unknown' ? {} : { '{}': Number(state![0]) }];
  });
  expect(differences(samples, expected)).toBe('');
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
