import { describe, expect, it } from '@jest/globals';
import path from 'node:path';
import { healthCauses } from '@floodgate/contracts';
import { parse } from 'yaml';
import { document } from '../../apps/gateway/src/openapi/openapi-document.js';
import { intendedBreaks } from '../released/intended-breaks.js';
import { metricsOf, syntaxError, withoutVariables, type Rule, type RuleFile } from '../support/monitoring/promql.js';
import { files } from './source.js';

const ruleFiles = [
  ...files('deploy/prometheus/rules/*.yaml'),
  ...files('deploy/server/config/prometheus/rules/edge.yaml'),
];
const rules: Rule[] = ruleFiles.flatMap(({ text }) => (parse(text) as RuleFile).groups.flatMap((group) => group.rules));
const alerts = rules.filter((rule): rule is Rule & { alert: string } => rule.alert !== undefined);
const recorded = new Set(rules.flatMap(({ record }) => record ?? []));
/** The test cases of promtool. An alert needs one in which it fires, and one with data in which it does not. */
const cases = files('deploy/prometheus/tests/*.yaml').flatMap(({ text }) =>
  (parse(text) as CaseFile).tests.flatMap(({ input_series: series, alert_rule_test: tests = [] }) =>
    tests.map((one) => ({ ...one, series: series.map((each) => each.series) })),
  ),
);
const dashboards = files('deploy/grafana/dashboards/*.json').map((file) => ({
  name: path.basename(file.path),
  dashboard: JSON.parse(file.text) as Dashboard,
}));
const runbooks = files('docs/runbooks/*.md').filter(({ path: name }) => !name.endsWith('/README.md'));
/** Names of the metrics that the services expose, which a drill compares with a running platform, and of those of other servers. */
const exposed = new Set(
  files('test/support/monitoring/{exposed,server}-metrics.json').flatMap(({ text }) => JSON.parse(text) as string[]),
);

interface CaseFile {
  tests: { input_series: { series: string }[]; alert_rule_test?: { alertname: string; exp_alerts: unknown[] }[] }[];
}

interface Dashboard {
  uid: string;
  templating: { list: { type: string; name: string }[] };
  panels: {
    id: number;
    title: string;
    datasource: { uid: string };
    targets: { expr: string; datasource: { uid: string } }[];
  }[];
}

const unknown = (query: string): string[] =>
  metricsOf(query).filter((name) => !exposed.has(name) && !recorded.has(name));
const dashboardQueries = dashboards.flatMap(({ name, dashboard }) =>
  dashboard.panels.flatMap((panel) =>
    panel.targets.map(({ expr }) => [`${name}: ${panel.title}`, withoutVariables(expr)] as const),
  ),
);
const queries = [...rules.map((rule) => [rule.alert ?? rule.record!, rule.expr] as const), ...dashboardQueries];

describe.each(queries)('%s', (_where, query) => {
  it('is valid PromQL, and uses only metrics that exist', () => {
    expect(syntaxError(query)).toBeNull();
    expect(metricsOf(query).length).toBeGreaterThan(0);
    expect(unknown(query)).toEqual([]);
  });
});

describe.each(alerts.map((rule) => [rule.alert, rule] as const))('alert %s', (name, rule) => {
  it('has a severity, a summary and a runbook', () => {
    expect(['page', 'warn', 'ticket']).toContain(rule.labels?.['severity']);
    expect(rule.annotations?.['summary']).toMatch(/\S/);
    expect(rule.annotations?.['runbook']).toMatch(/^docs\/runbooks\/|^\{\{ \$labels\.runbook \}\}$/);
  });

  it('has a test case in which it fires, and one in which it does not', () => {
    const own = cases.filter(({ alertname }) => alertname === name);
    expect({
      fires: own.some(({ exp_alerts: expected }) => expected.length > 0),
      quiet: own.some(({ exp_alerts: expected }) => expected.length === 0),
    }).toEqual({ fires: true, quiet: true });
    expect(own.filter(({ series }) => series.length === 0)).toEqual([]);
  });
});

it('every alert and cause leads to a section of a runbook, and every runbook has an alert or a cause', () => {
  const links = [
    ...alerts.map(({ annotations }) => annotations!['runbook']!),
    ...Object.values(healthCauses).map(({ runbook }) => runbook),
  ].filter((link) => link.startsWith('docs/runbooks/'));
  const targets = runbooks.flatMap(({ path: page, text }) => [
    page,
    ...[...text.matchAll(/^## (.+)/gm)].map(([, title]) => `${page}#${title!.toLowerCase().replaceAll(' ', '-')}`),
  ]);
  expect(links.filter((link) => !targets.includes(link))).toEqual([]);
  expect(new Set(links.map((link) => link.split('#')[0]))).toEqual(new Set(runbooks.map((page) => page.path)));
});

it('removed alerts are in the upgrade notes, and no rule or route has them', () => {
  const removed = intendedBreaks.flatMap((one) => one.alerts ?? []);
  const config = [...ruleFiles, ...files('deploy/alertmanager/*.yaml')].map(({ text }) => text).join('\n');
  expect(removed.filter((name) => !files('UPGRADING.md')[0]!.text.includes(name))).toEqual([]);
  expect(removed.filter((name) => new RegExp(`\\b${name}\\b`).test(config))).toEqual([]);
});

it('every test case is for an existing alert and existing metrics', () => {
  expect(cases.map(({ alertname }) => alertname).filter((name) => !alerts.some(({ alert }) => alert === name))).toEqual(
    [],
  );
  expect(
    cases
      .flatMap(({ series }) => series.map((one) => one.split('{')[0]!))
      .filter((name) => name !== 'up' && !exposed.has(name)),
  ).toEqual([]);
});

it('the list of what pages has exactly the alerts with that severity', () => {
  const list = files('docs/runbooks/README.md')[0]!.text.split('## What pages you')[1]!.split('\n## ')[0]!;
  const paging = alerts.filter(({ labels }) => labels?.['severity'] === 'page').map(({ alert }) => alert);
  expect([...list.matchAll(/\[([A-Z]\w+)\]/g)].map(([, name]) => name!).sort()).toEqual(paging.sort());
});

describe.each(runbooks.map((page) => [path.basename(page.path), page.text] as const))('runbook %s', (_name, text) => {
  it('has commands and a repair', () => {
    for (const part of ['```sh', '## Repair']) expect(text).toContain(part);
  });

  it('uses only metrics and API paths that exist', () => {
    const named = [...text.matchAll(/^(floodgate_\w+|nodejs_\w+)\{/gm)].map((match) => match[1]!);
    expect(named.filter((name) => !exposed.has(name))).toEqual([]);
    const paths = [...text.matchAll(/(?:\$GATEWAY|(?:POST|GET|PUT|DELETE) )(\/v1\/[^\s?"'`]+)/g)].map((match) =>
      match[1]!.replace(/\/(SALE_ID|ID)(?=\/|$)/g, '/{}'),
    );
    expect(paths.filter((one) => !served.has(one))).toEqual([]);
  });
});

/** The paths of the public API, with `{}` for each parameter. */
const served = new Set(Object.keys(document.paths).map((one) => one.replaceAll(/\{\w+\}/g, '{}')));

describe.each(dashboards.map(({ name, dashboard }) => [name, dashboard] as const))(
  'dashboard %s',
  (name, dashboard) => {
    it('has unique ids, and works with any data source', () => {
      expect(dashboard.uid).toBe(`floodgate-${path.basename(name, '.json')}`);
      expect(new Set(dashboard.panels.map(({ id }) => id)).size).toBe(dashboard.panels.length);
      expect(dashboard.templating.list[0]).toMatchObject({ type: 'datasource', name: 'datasource' });
      for (const { datasource, targets } of dashboard.panels)
        for (const one of [datasource, ...targets.map((target) => target.datasource)])
          expect(one.uid).toBe('${datasource}');
    });

    it('filters every selector by namespace', () => {
      expect(dashboard.templating.list[1]).toMatchObject({ name: 'namespace', includeAll: true, allValue: '.*' });
      for (const { expr } of dashboard.panels.flatMap(({ targets }) => targets))
        expect(expr.match(/[\w:]+(?=\{namespace=~"\$namespace")/g)).toEqual(metricsOf(withoutVariables(expr)));
    });

    it("lets Grafana choose each rate's window", () => {
      for (const { expr } of dashboard.panels.flatMap(({ targets }) => targets))
        expect(expr).not.toMatch(/\brate\([^[]+\[(?!\$__rate_interval\])/);
    });

    it('uses only its own variables', () => {
      const known = new Set([
        '__rate_interval',
        '__range',
        '__interval',
        ...dashboard.templating.list.map((variable) => variable.name),
      ]);
      expect(
        dashboard.panels
          .flatMap(({ targets }) =>
            targets.flatMap(({ expr }) => [...expr.matchAll(/\$(\w+)/g)].map((match) => match[1]!)),
          )
          .filter((one) => !known.has(one)),
      ).toEqual([]);
    });
  },
);
