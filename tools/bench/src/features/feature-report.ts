import { figure } from '../bench-table.js';
import { spreadOf } from '../statistics.js';
import { fullName, type Bound, type Suite } from './feature.js';
import { sizeNames, type SizeName, type Version } from './site.js';

export interface Sample {
  readonly wallMs: number;
  /** The CPU time of the services and servers, including what they do by themselves meanwhile. */
  readonly platformMs: number;
  /** The CPU time of the command, or of the page's main thread. */
  readonly clientMs: number;
}

/** The rounds of one feature, for one version and size. There is none if the version lacks the feature. */
export interface Outcome {
  readonly feature: string;
  readonly version: Version;
  readonly sizeName: SizeName;
  readonly samples: Sample[];
  failure?: string;
}

export type Result =
  | { readonly verdict: 'absent' }
  | { readonly verdict: 'failed'; readonly failure: string }
  | { readonly verdict: 'kept' | 'broken'; readonly usual: Sample; readonly large: Sample; readonly growth: number };

export interface FeatureReport {
  readonly rounds: number;
  readonly against: string | null;
  readonly suites: readonly (Pick<Suite, 'name' | 'unit' | 'sizes'> & { readonly features: readonly Row[] })[];
}

interface Row {
  readonly name: string;
  readonly bound: Bound;
  readonly result: Result;
  /** Null if no other version was measured. */
  readonly other: Result | null;
}

/** Leaves out the suites that haven't run yet. */
export function featureReport(
  outcomes: readonly Outcome[],
  { suites, rounds, against }: Pick<FeatureReport, 'rounds' | 'against'> & { suites: readonly Suite[] },
): FeatureReport {
  const byFeature = Map.groupBy(outcomes, ({ feature }) => feature);
  const sections = suites.map((suite) => {
    const features = suite.features.flatMap((feature): Row[] => {
      const { bound } = feature;
      const name = fullName(suite, feature);
      const found = byFeature.get(name) ?? [];
      const of = (version: Version): Result =>
        resultOf(
          found.filter((outcome) => outcome.version === version),
          bound,
        );
      return found.length === 0 ? [] : [{ name, bound, result: of('this'), other: against ? of('other') : null }];
    });
    return { name: suite.name, unit: suite.unit, sizes: suite.sizes, features };
  });
  return { rounds, against, suites: sections.filter(({ features }) => features.length > 0) };
}

const cpuMs = ({ platformMs, clientMs }: Sample): number => platformMs + clientMs;

function resultOf(outcomes: readonly Outcome[], { growthMax = Infinity, withinMs = Infinity }: Bound): Result {
  if (outcomes.length === 0) return { verdict: 'absent' };
  const failure = outcomes.find((outcome) => outcome.failure)?.failure;
  if (failure) return { verdict: 'failed', failure };
  const [usual, large] = sizeNames.map((size): Sample => {
    const { samples } = outcomes.find(({ sizeName }) => sizeName === size)!;
    const median = (name: keyof Sample): number => spreadOf(samples.map((sample) => sample[name])).median;
    return { wallMs: median('wallMs'), platformMs: median('platformMs'), clientMs: median('clientMs') };
  }) as [Sample, Sample];
  const growth = cpuMs(large) / cpuMs(usual);
  return { verdict: growth <= growthMax && large.wallMs <= withinMs ? 'kept' : 'broken', usual, large, growth };
}

/** The features that failed or broke their bound in this version. */
export const featuresInTrouble = ({ suites }: FeatureReport): string[] =>
  suites.flatMap(({ features }) => features.filter(({ result }) => result.verdict !== 'kept').map(({ name }) => name));

/** The report as Markdown, with a table for each suite. */
export function featureTable(report: FeatureReport): string {
  const { rounds, against, suites } = report;
  const heads = ['feature', 'wall ms', 'platform CPU ms', 'client CPU ms', 'growth', 'bound', 'verdict'];
  if (against !== null) heads.push('other: wall ms', 'other: CPU ms', 'other: growth', 'CPU ÷ other, large');
  const trouble = featuresInTrouble(report);
  return [
    '# Features',
    '',
    `Medians of ${rounds} ${rounds === 1 ? 'round' : 'rounds'}, at the usual → the large size. Growth is that of the CPU time, the platform's and the client's together.${against === null ? '' : ` The other version is the one in ${against}.`}`,
    ...suites.flatMap(({ name, unit, sizes, features }) => [
      '',
      `## ${name}: ${sizes.map((size) => size.toLocaleString('en')).join(' → ')} ${unit}`,
      '',
      ...[heads, heads.map(() => '---'), ...features.map(cellsOf)].map((cells) => `| ${cells.join(' | ')} |`),
    ]),
    '',
    trouble.length === 0 ? 'Every feature keeps its bound.' : `Failed or over their bound: ${trouble.join(', ')}.`,
    '',
  ].join('\n');
}

function cellsOf({ name, bound: { growthMax, withinMs }, result, other }: Row): string[] {
  const pair = (of: Result, pick: (sample: Sample) => number): string =>
    'growth' in of && pick(of.large) > 0 ? `${figure(pick(of.usual))} → ${figure(pick(of.large))}` : '';
  const growth = (of: Result): string => ('growth' in of ? `×${of.growth.toFixed(1)}` : '');
  const verdict = (of: Result): string => (of.verdict === 'failed' ? `failed: ${of.failure}` : of.verdict);
  const own = [
    name,
    ...(['wallMs', 'platformMs', 'clientMs'] as const).map((part) => pair(result, (sample) => sample[part])),
    growth(result),
    [growthMax && `×${growthMax}`, withinMs && `${figure(withinMs)} ms`].filter(Boolean).join(', '),
    result.verdict === 'kept' ? 'kept' : `**${verdict(result)}**`,
  ];
  if (other === null) return own;
  if (!('growth' in other)) return [...own, verdict(other), '', '', ''];
  const ratio = 'growth' in result ? (cpuMs(result.large) / cpuMs(other.large)).toFixed(2) : '';
  return [...own, pair(other, ({ wallMs }) => wallMs), pair(other, cpuMs), growth(other), ratio];
}
