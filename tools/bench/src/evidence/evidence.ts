import { isClean, type BenchReport } from '../bench-report.js';
import type { Spread } from '../statistics.js';

/** The comparisons that the manual shows, each with the name of its operation there. */
const operations = {
  accepted: 'an order',
  refused: 'a refusal',
  status: 'a status request',
  purchase: 'a whole purchase',
} as const;
type Operation = keyof typeof operations;
const operationNames = Object.keys(operations) as Operation[];

/** The options of `npm run bench -- --evidence`. On two cores the run takes about 15 minutes. */
export const evidenceArguments = ['--only', operationNames.join(','), '--rounds', '3', '--seconds', '4'] as const;

/** The part of one report that the manual shows. docs/understand/bench.json stores it. */
export interface Evidence {
  readonly commit: string;
  readonly command: string;
  readonly machine: Pick<BenchReport['machine'], 'cpus' | 'model' | 'node'>;
  readonly rounds: number;
  readonly ordersPerSecond: Spread;
  /** From the reservation to the committed row, at that rate. */
  readonly rowP99Ms: Spread;
  readonly costs: Readonly<Partial<Record<Operation, Cost>>>;
}

/** The CPU time of one operation. */
export interface Cost {
  readonly usBySubject: Readonly<Record<string, Spread>>;
  /** The medians of Floodgate's processes. */
  readonly usByProcess: Readonly<Record<string, number>>;
}

/** @throws if an audit is not clean, or if the report lacks a comparison of the manual */
export function evidenceOf(report: BenchReport, commit: string): Evidence {
  if (!isClean(report)) throw new Error('an audit is not clean, so the figures of the manual stay as they are');
  const subjectsOf = (name: Operation) => {
    const found = report.comparisons.find((comparison) => comparison.name === name);
    if (!found) throw new Error(`the report has no comparison "${name}"`);
    return found.subjects;
  };
  const oursOf = (name: Operation) => subjectsOf(name).find((subject) => subject.name === 'floodgate')!;
  const costOf = (name: Operation): Cost => ({
    usBySubject: Object.fromEntries(subjectsOf(name).map((subject) => [subject.name, subject.cpuUsPerOperation])),
    usByProcess: oursOf(name).cpuUsByProcess,
  });
  const { cpus, model, node } = report.machine;
  return {
    commit,
    command: 'npm run bench -- --evidence',
    machine: { cpus, model, node },
    rounds: report.rounds,
    ordersPerSecond: oursOf('accepted').perSecond,
    rowP99Ms: oursOf('accepted').extra['reserved → row p99 ms']!,
    costs: Object.fromEntries(operationNames.map((name) => [name, costOf(name)])),
  };
}

/** The measured operations, in the order of the manual. */
export const costsOf = ({ costs }: Evidence): (Cost & { readonly operation: string })[] =>
  operationNames.flatMap((name) => {
    const cost = costs[name];
    return cost ? [{ ...cost, operation: operations[name] }] : [];
  });

/** Whole numbers, and one decimal place below ten. */
export const rounded = (value: number): string =>
  value >= 10 ? Math.round(value).toLocaleString('en') : value.toFixed(1);
