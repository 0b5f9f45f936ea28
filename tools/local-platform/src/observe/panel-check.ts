import { readFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

import { freePort } from '@floodgate/platform/ports';
import { loadToolsConfig, repositoryRoot } from '../config.js';
import type { InstalledEdge } from '../edge/installed-edge.js';
import { noteTrouble, SupervisedProcess } from '../process/supervised-process.js';
import type { RunFile } from '../supervisor/run-file.js';
import { edgeRulesFile, rulesDir } from './observer.js';
import { withoutVariables } from './queries.js';
import { providePrometheus } from './prometheus-programs.js';
import { prometheusServer } from './prometheus-server.js';

export interface PanelWatch {
  /** The process ID of Prometheus. */
  readonly pid: number;
  /** Stops Prometheus and returns the report. Its first line starts with `Panels: FAILED` if a query had no data. */
  finish(): Promise<string[]>;
}

interface Series {
  metric: Record<string, string>;
  values: [seconds: number, value: string][];
}

type Query = (expression: string) => Promise<Series[]>;

const intervalSeconds = 5;
/** Prometheus needs 5 s to find its targets, and a rate needs two scrapes after that. */
const watchMinMs = 5_000 + 3 * intervalSeconds * 1_000;

/** Scrapes a platform and its proxy with a real Prometheus, to check that every panel of the drop dashboard gets data. */
export async function watchPanels(run: RunFile, edge: InstalledEdge, folder: string): Promise<PanelWatch> {
  const notes: string[] = [];
  const note = (line: string): void => void notes.push(line);
  const { prometheus } = await providePrometheus(loadToolsConfig(), folder, note);
  const port = await freePort();
  const spec = prometheusServer({
    binary: prometheus,
    port,
    targets: run.services.map(({ name, internalUrl }) => ({ service: name, url: internalUrl })),
    edgeUrl: `http://127.0.0.1:${edge.ports.health}`,
    ruleFiles: [path.join(rulesDir(), '*.yaml'), edgeRulesFile()],
    intervalSeconds,
    dataDir: path.join(folder, `panel-check-${port}`),
    logFile: path.join(folder, 'panel-check.log'),
    env: {},
  });
  const server = new SupervisedProcess(spec, noteTrouble(note));
  await server.start();
  const startMs = Date.now();
  return {
    pid: server.pid!,
    async finish() {
      try {
        await pause(Math.max(0, startMs + watchMinMs - Date.now()));
        const query: Query = (expression) => querySince(startMs, port, expression);
        return [...(await reportPanels(query)), await reportAlerts(query), ...notes];
      } finally {
        await server.stop();
      }
    },
  };
}

/** Runs the queries of the file that Grafana loads, with every variable set to "All". */
async function reportPanels(query: Query): Promise<string[]> {
  const file = path.join(repositoryRoot(), 'deploy/grafana/dashboards/drop.json');
  const { panels } = JSON.parse(readFileSync(file, 'utf8')) as {
    panels: { title: string; targets: { expr: string; legendFormat: string }[] }[];
  };
  const results = await Promise.all(
    panels.flatMap(({ title, targets }) =>
      targets.map(async ({ expr, legendFormat }) => {
        const series = await query(withoutVariables(expr));
        const samples = series
          .flatMap(({ values }) => values.map(([, value]) => Number(value)))
          .filter(Number.isFinite);
        return { name: `${title} (${legendFormat})`, samples };
      }),
    ),
  );
  const empty = results.filter(({ samples }) => samples.length === 0).length;
  return [
    empty === 0
      ? `Panels: all ${results.length} queries returned data`
      : `Panels: FAILED, ${empty} of ${results.length} queries returned no data`,
    ...results.map(({ name, samples }) =>
      samples.length === 0 ? `${name}: no data` : `${name}: peak ${Number(Math.max(...samples).toFixed(2))}`,
    ),
  ];
}

/** Leaves out the two alerts about delivery, because no Alertmanager runs here. */
async function reportAlerts(query: Query): Promise<string> {
  const fired = await query(
    'group by (alertname) (ALERTS{alertstate="firing",alertname!~"Watchdog|AlertsUndelivered"})',
  );
  return `Alerts that fired: ${fired.map(({ metric }) => metric['alertname']).join(', ') || 'none'}`;
}

async function querySince(startMs: number, port: number, query: string): Promise<Series[]> {
  const range = { start: String(startMs / 1_000), end: String(Date.now() / 1_000), step: String(intervalSeconds) };
  const parameters = new URLSearchParams({ query, ...range }).toString();
  const response = await fetch(`http://127.0.0.1:${port}/api/v1/query_range?${parameters}`);
  if (!response.ok) throw new Error(`Prometheus rejected ${query}: ${await response.text()}`);
  return ((await response.json()) as { data: { result: Series[] } }).data.result;
}
