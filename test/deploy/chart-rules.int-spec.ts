import { describe, expect, it } from '@jest/globals';
import { parse } from 'yaml';
import { files } from '../architecture/source.js';
import { metricsOf, syntaxError, type Rule, type RuleFile } from '../support/monitoring/promql.js';
import { exampleFile, exampleWith, named, ofKind, template, type Manifest } from './manifests.js';

const groupsOf = (manifests: Manifest[]): RuleFile['groups'] =>
  ofKind(manifests, 'PrometheusRule').flatMap(({ spec }) => (spec as RuleFile).groups);
const rulesOf = (manifests: Manifest[]): Rule[] => groupsOf(manifests).flatMap(({ rules }) => rules);
const nameOf = ({ alert, record }: Rule): string => alert ?? record!;
const chartWith = (values: string, namespace = 'shop'): Manifest[] =>
  template(['--namespace', namespace, '--values', exampleFile('minimal'), '--set', `monitoring.rules=true,${values}`]);

describe("the chart's rules", () => {
  // A namespace of digits must stay a string.
  const rules = rulesOf(chartWith('monitoring.repositoryFiles=https://git.example.com/files/', '2027'));
  const originals = files('deploy/prometheus/rules/*.yaml')
    .flatMap(({ text }) => (parse(text) as RuleFile).groups)
    .flatMap((group) => group.rules);

  it('have the names, delays and labels of deploy/prometheus/rules, with the namespace of the release', () => {
    const outline = (rule: Rule, labels = rule.labels): unknown[] => [nameOf(rule), rule.for, labels];
    expect(new Set(rules.map((rule) => outline(rule)))).toEqual(
      new Set(originals.map((rule) => outline(rule, { ...rule.labels, namespace: '2027' }))),
    );
  });

  it('select only series of that namespace, in annotations too', () => {
    const inAnnotations = rules.flatMap(
      ({ annotations }) => annotations?.['summary']?.match(/(?<=query ")[^"]+/g) ?? [],
    );
    expect(inAnnotations).not.toEqual([]);
    for (const query of [...rules.map(({ expr }) => expr), ...inAnnotations]) {
      expect(syntaxError(query)).toBeNull();
      expect(query.match(/[\w:]+(?=\{(?:exported_)?namespace='2027')/g)).toEqual(metricsOf(query));
    }
  });

  it('link every alert to its runbook', () => {
    for (const { annotations } of rules.filter(({ alert }) => alert))
      expect(annotations!['runbook_url']).toBe(`https://git.example.com/files/${annotations!['runbook']}`);
  });

  it('leave out disabled alerts, and a group that becomes empty', () => {
    const disabled = ['BotWave', 'DispatcherBehind', 'LoginBacklog', 'PaymentBacklog'];
    const manifests = chartWith(`monitoring.disabledAlerts={${disabled.join(',')}}`);
    expect(rulesOf(manifests).map(nameOf)).toEqual(rules.map(nameOf).filter((name) => !disabled.includes(name)));
    expect(groupsOf(manifests).map(({ name }) => name)).not.toContain('floodgate-drop');
  });

  it.each([
    ['disabledAlerts={BotWave,BotWaves}', /unknown alerts: BotWaves\n/],
    ['disabledAlerts={floodgate:queue_waiting}', /unknown alerts: floodgate:queue_waiting/],
    ['disabledAlerts={Watchdog}', /also needs AlertsUndelivered/],
    ['brokerNamespace=a|b', /brokerNamespace.*does not match/],
    ["brokerVhost=a'b", /brokerVhost.*does not match/],
  ])('refuse monitoring.%s', (value, message) => {
    expect(() => chartWith(`monitoring.${value}`)).toThrow(message);
  });
});

it("sends Alertmanager's direct alerts to the runbook's other receiver, instead of Slack", () => {
  const [, values] = /```yaml\n(.*?)```/s.exec(files('docs/runbooks/alerting.md')[0]!.text)!;
  const { chatReceiver } = parse(values!).monitoring;
  const manifests = exampleWith('minimal', { monitoring: { alertRoutes: true, chatReceiver } });
  const { receivers } = named(manifests, 'AlertmanagerConfig/floodgate-chat').spec;
  expect(receivers).toEqual([{ name: 'none' }, { name: 'chat', emailConfigs: chatReceiver.emailConfigs }]);
});
