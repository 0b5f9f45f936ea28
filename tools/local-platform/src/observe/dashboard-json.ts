import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';
import type { Dashboard, Panel } from './dashboard.js';
import { rulesDir } from './observer.js';
import { rewriteSelectors } from './selectors.js';

const datasource = { type: 'prometheus', uid: '${datasource}' };
const columns = 2;
const width = 12;
const height = 8;

/** A dashboard as JSON for Grafana 11 and later, with two graphs per row and a choice of the data source. */
export function dashboardJson(name: string, dashboard: Dashboard): string {
  const own = Object.entries(dashboard.variables ?? {}).map(([label, series]) => [label, inNamespace(series)] as const);
  const variables = [['namespace', 'up{job="floodgate"}'] as const, ...own].map(([variable, series]) => ({
    type: 'query',
    name: variable,
    datasource,
    query: { query: `label_values(${series}, ${variable})`, refId: variable },
    refresh: 2,
    includeAll: true,
    multi: true,
    current: { text: 'All', value: '$__all' },
    // This also matches series without the label, such as all series outside Kubernetes for `namespace`.
    allValue: '.*',
  }));
  return `${JSON.stringify(
    {
      uid: `floodgate-${name}`,
      title: dashboard.title,
      tags: ['floodgate'],
      schemaVersion: 39,
      editable: false,
      refresh: '5s',
      time: { from: 'now-15m', to: 'now' },
      templating: {
        list: [{ type: 'datasource', name: 'datasource', label: 'Data source', query: 'prometheus' }, ...variables],
      },
      panels: dashboard.panels.map(panelJson),
    },
    null,
    2,
  )}\n`;
}

function panelJson({ title, unit, queries, description, alert }: Panel, at: number): object {
  const limit = alert === undefined ? null : limitOf(alert);
  return {
    id: at + 1,
    title,
    description,
    type: 'timeseries',
    datasource,
    gridPos: { x: (at % columns) * width, y: Math.floor(at / columns) * height, w: width, h: height },
    fieldConfig: {
      defaults: {
        unit,
        min: unit === 'percentunit' ? 0 : undefined,
        custom: {
          lineWidth: 1,
          fillOpacity: 8,
          showPoints: 'never',
          ...(limit === null ? {} : { thresholdsStyle: { mode: 'dashed' } }),
        },
        ...(limit === null ? {} : { thresholds: thresholds(limit) }),
      },
      overrides: [],
    },
    options: { legend: { displayMode: 'list', placement: 'bottom' }, tooltip: { mode: 'multi', sort: 'desc' } },
    targets: Object.entries(queries).map(([legend, expr], index) => ({
      refId: String.fromCodePoint(65 + index),
      datasource,
      expr: inNamespace(expr),
      legendFormat: legend,
    })),
  };
}

const inNamespace = (query: string): string =>
  rewriteSelectors(query, (_, narrow) => narrow('namespace=~"$namespace"'));

/** A red line at the limit. Grafana needs a first step without a value. */
const thresholds = (limit: number): object => ({
  mode: 'absolute',
  steps: [
    { color: 'green', value: null },
    { color: 'red', value: limit },
  ],
});

/** The number above which the alert fires. @throws an error if there is no such alert, or it has no such number */
function limitOf(alert: string): number {
  const rules = readdirSync(rulesDir()).flatMap((file) =>
    (
      parse(readFileSync(path.join(rulesDir(), file), 'utf8')) as {
        groups: { rules: { alert?: string; expr: string }[] }[];
      }
    ).groups.flatMap((group) => group.rules),
  );
  const limit = [...(rules.find((rule) => rule.alert === alert)?.expr ?? '').matchAll(/ > ([\d.]+)/g)].at(-1)?.[1];
  if (limit === undefined) throw new Error(`there is no alert ${alert} with an upper limit`);
  return Number(limit);
}
