/**
 * @seconds 5
 */
import { expect, it } from '@jest/globals';
import { files } from '../architecture/source.js';
import { errorsIn } from './typed.js';

const schema = '@grafana/schema';
const optionsOf = (folder: string, name: string): string =>
  `import('${schema}/dist/esm/raw/composable/${folder}/panelcfg/x/${name}PanelCfg_types.gen').Options`;

const types = [
  `import type { Dashboard, GraphFieldConfig, Panel } from "${schema}";`,
  // JSON has the values of Grafana's enums, which TypeScript would reject.
  'type Json<T> = T extends string ? `${T}` : T extends object ? { [K in keyof T]: Json<T[K]> } : T;',
  // The schema leaves a panel's options open. Grafana has defaults for those that we omit.
  'type Of<Type, Options, Custom> = Omit<Panel, "type" | "options" | "fieldConfig"> & { type: Type; options: Partial<Options> } &',
  '  { fieldConfig: { overrides: []; defaults: Omit<NonNullable<Panel["fieldConfig"]>["defaults"], "custom"> & { custom?: Custom } } };',
  `type Tile = Of<"stat", ${optionsOf('stat', 'Stat')}, never>;`,
  `type Graph = Of<"timeseries", ${optionsOf('timeseries', 'TimeSeries')}, GraphFieldConfig>;`,
  'type Ours = Json<Omit<Dashboard, "panels"> & { panels: (Tile | Graph)[] }>;',
];

it('the type checker finds mistakes in a dashboard, and none in ours', () => {
  const ours = files('deploy/grafana/dashboards/*.json');
  const main = ours.find(({ path }) => path.endsWith('/opening-minute.json'))!.text;
  const mistakes = [
    ['"graphTooltip"', '"graphTooltips"'],
    ['"background"', '"backdrop"'],
    ['"noValue"', '"novalue"'],
    ['"axisSoftMax"', '"axisSoftMaximum"'],
  ].map(([right, wrong]) => ({ path: wrong!, text: main.replace(right!, wrong!) }));
  const all = [...ours, ...mistakes];
  const literals = all.map(({ text }, at) => `export const d${at}: Ours = ${JSON.stringify(JSON.parse(text))};`);
  const errors = errorsIn([...literals, ...types]);
  expect(errors.map(({ line, message }) => [all[line]?.path, message])).toEqual(
    mistakes.map(({ path }) => [path, expect.stringContaining(path.replaceAll('"', ''))]),
  );
});
