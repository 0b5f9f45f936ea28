import { healthStates, type HealthState } from '@floodgate/contracts';
import { limitOf } from './alert-limits.js';
import type { Dashboard, Panel, Tile } from './dashboard.js';
import { rewriteSelectors } from './selectors.js';

const datasource = { type: 'prometheus', uid: '${datasource}' };
const tag = 'floodgate';
const gridWidth = 24;
const tileHeight = 3;
const graphSize = { w: 12, h: 8 };

const looks: Readonly<Record<HealthState, { text: string; color: string }>> = {
  ok: { text: 'OK', color: 'green' },
  recovering: { text: 'Recovering', color: 'blue' },
  unknown: { text: 'Unknown', color: 'gray' },
  degraded: { text: 'Degraded', color: 'orange' },
  down: { text: 'Down', color: 'red' },
};

/** A menu of all our dashboards, which keeps the time range and the filters. */
const menu = {
  type: 'dashboards',
  title: 'Floodgate',
  tags: [tag],
  asDropdown: false,
  includeVars: true,
  keepTime: true,
  targetBlank: false,
  icon: 'dashboard',
  tooltip: '',
};

/** A dashboard as JSON for Grafana 11 and later: its tiles, and below them two graphs per row. */
export function dashboardJson(name: string, { title, variables = {}, tiles = [], panels }: Dashboard): string {
  const columnsBefore = (at: number): number => tiles.slice(0, at).reduce((sum, { width }) => sum + width, 0);
  const graphsTop = Math.ceil(columnsBefore(tiles.length) / gridWidth) * tileHeight;
  const json = {
    uid: uidOf(name),
    title,
    tags: [tag],
    schemaVersion: 39,
    editable: false,
    // All graphs share one crosshair.
    graphTooltip: 1,
    links: [menu],
    refresh: '5s',
    time: { from: 'now-15m', to: 'now' },
    templating: {
      list: [
        { type: 'datasource', name: 'datasource', label: 'Data source', query: 'prometheus' },
        filterJson('namespace', 'up{job="floodgate"}'),
        ...Object.entries(variables).map(([label, series]) => filterJson(label, inNamespace(series))),
      ],
    },
    panels: [
      ...tiles.map((tile, at) => ({
        ...tileJson(tile),
        gridPos: positionOf(columnsBefore(at), { w: tile.width, h: tileHeight }, 0),
      })),
      ...panels.map((panel, at) => ({
        ...graphJson(panel),
        gridPos: positionOf(at * graphSize.w, graphSize, graphsTop),
      })),
    ].map((panel, at) => ({ id: at + 1, ...panel })),
  };
  return `${JSON.stringify(json, null, 2)}\n`;
}

const uidOf = (name: string): string => `floodgate-${name}`;

const inNamespace = (query: string): string =>
  rewriteSelectors(query, (_, narrow) => narrow('namespace=~"$namespace"'));

function positionOf(columnsBefore: number, { w, h }: typeof graphSize, top: number): object {
  return { x: columnsBefore % gridWidth, y: top + Math.floor(columnsBefore / gridWidth) * h, w, h };
}

const filterJson = (label: string, series: string): object => ({
  type: 'query',
  name: label,
  datasource,
  query: { query: `label_values(${series}, ${label})`, refId: label },
  refresh: 2,
  sort: 1,
  includeAll: true,
  multi: true,
  current: { text: 'All', value: '$__all' },
  // This also matches series without the label, such as all series outside Kubernetes for `namespace`.
  allValue: '.*',
});

/** The query is instant, because a range would keep showing the last known state. */
function tileJson({ title, description, details, query, texts = {}, legend }: Tile): object {
  const states = healthStates.map(
    (state, value) => [value, { ...looks[state], text: texts[state] ?? looks[state].text }] as const,
  );
  const filters = '${__url_time_range}&${datasource:queryparam}&${namespace:queryparam}';
  return {
    title,
    description,
    type: 'stat',
    datasource,
    fieldConfig: {
      defaults: {
        noValue: looks.unknown.text,
        color: { mode: 'fixed', fixedColor: looks.unknown.color },
        mappings: [{ type: 'value', options: Object.fromEntries(states) }],
        links: [{ title: 'Show details', url: `/d/${uidOf(details)}?${filters}` }],
      },
      overrides: [],
    },
    options: {
      colorMode: 'background',
      graphMode: 'none',
      textMode: legend ? 'name' : 'value',
      reduceOptions: { calcs: ['last'] },
    },
    targets: [{ refId: 'A', datasource, expr: inNamespace(query), legendFormat: legend, instant: true, range: false }],
  };
}

function graphJson({ title, unit, queries, description, alert }: Panel): object {
  const limit = alert === undefined ? null : limitOf(alert);
  // Grafana fits the axis to the data, which would leave the line out of sight until it is crossed.
  const line = limit === null ? {} : { thresholdsStyle: { mode: 'dashed' }, axisSoftMax: (limit * 5) / 4 || 1 };
  return {
    title,
    description,
    type: 'timeseries',
    datasource,
    fieldConfig: {
      defaults: {
        unit,
        custom: { lineWidth: 1, fillOpacity: 8, showPoints: 'never', axisSoftMin: 0, ...line },
        ...(limit === null ? {} : { thresholds: thresholds(limit) }),
      },
      overrides: [],
    },
    options: {
      legend: { showLegend: true, displayMode: 'list', placement: 'bottom', calcs: [] },
      tooltip: { mode: 'multi', sort: 'desc' },
    },
    targets: Object.entries(queries).map(([legend, expr], index) => ({
      refId: String.fromCodePoint(65 + index),
      datasource,
      expr: inNamespace(expr),
      legendFormat: legend,
    })),
  };
}

/** A red line at the limit. Grafana needs a first step without a value. */
const thresholds = (limit: number): object => ({
  mode: 'absolute',
  steps: [
    { color: 'green', value: null },
    { color: 'red', value: limit },
  ],
});
