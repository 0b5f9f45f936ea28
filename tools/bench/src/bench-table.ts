import {
  invalidRounds,
  type BenchReport,
  type ComparisonReport,
  type SubjectReport,
  type VersionReport,
} from './bench-report.js';
import type { Ratio, Spread } from './statistics.js';

/** The report as Markdown, with tables of results for each comparison. */
export function benchTable(report: BenchReport): string {
  const { machine, rounds, secondsPerRound, connections, against } = report;
  return [
    '# Bench',
    '',
    `${report.at}, Node ${machine.node}, ${machine.cpus} × ${machine.model}, ${machine.memoryGiB} GiB. Medians of ${rounds} rounds (least to most), ${secondsPerRound} s of load each, ${connections} connections; the load comes from the same machine.`,
    ...(against === null ? [] : ['', `The other version is the one in ${against}. ± is the 95% confidence interval.`]),
    ...report.comparisons.flatMap(section),
    '',
  ].join('\n');
}

function section({ title, operation, figures, subjects, keyFigures, versions }: ComparisonReport): string[] {
  const audits = subjects.flatMap((subject) => subject.audits);
  return [
    '',
    `## ${title}`,
    ...invalidRounds(subjects).flatMap((warning) => ['', `**${warning}**`]),
    '',
    `| | CPU-µs per ${operation} | by process | per second | p50 ms | p99 ms | memory MiB |`,
    '|---|---|---|---|---|---|---|',
    ...subjects.map(row),
    ...(figures === null ? [] : tableOf([figures, ...subjects.map(({ name }) => name)], figureRows(subjects))),
    ...subjects.flatMap(remarksOf),
    ...tableOf(
      ['key figure', 'measured'],
      keyFigures.map(({ name, value }) => `| ${name} | ${shown(value)} |`),
    ),
    ...tableOf(
      versionHeads,
      versions.map((version) => `| ${versionCells(version).join(' | ')} |`),
    ),
    ...(audits.length === 0
      ? []
      : [
          '',
          `Audits of the sales: ${[...new Set(audits)].map((word) => `${audits.filter((one) => one === word).length} ${word}`).join(', ')}.`,
        ]),
  ];
}

function row({ name, cpuUsPerOperation, cpuUsByProcess, perSecond, p50Ms, p99Ms, memoryMiB }: SubjectReport): string {
  const parts = Object.entries(cpuUsByProcess)
    .filter(([, us]) => us >= 0.05)
    .map(([process, us]) => `${process} ${figure(us)}`)
    .join(', ');
  const memory = Object.entries(memoryMiB)
    .map(([process, mebibytes]) => `${process} ${Math.round(mebibytes)}`)
    .join(', ');
  return `| ${[name, shown(cpuUsPerOperation), parts, shown(perSecond), p50Ms ? shown(p50Ms) : '', p99Ms ? shown(p99Ms) : '', memory].join(' | ')} |`;
}

const remarksOf = ({ name, remarks }: SubjectReport): string[] =>
  remarks.length === 0 ? [] : ['', `${name}:`, '', ...remarks.map((remark) => `- ${remark}`)];

/** One row per figure, without figures that are 0 for all subjects. Some figures exist in only one version. */
const figureRows = (subjects: readonly SubjectReport[]): string[] =>
  [...new Set(subjects.flatMap(({ extra }) => Object.keys(extra)))]
    .map((name) => ({ name, values: subjects.map(({ extra }) => extra[name]?.median ?? 0) }))
    .filter(({ values }) => values.some((value) => value >= 0.5))
    .map(({ name, values }) => `| ${[name, ...values.map((value) => value.toFixed(0))].join(' | ')} |`);

/** Empty if there are no rows. */
const tableOf = (heads: readonly string[], rows: readonly string[]): string[] =>
  rows.length === 0 ? [] : ['', `| ${heads.join(' | ')} |`, `|${'---|'.repeat(heads.length)}`, ...rows];

export const versionHeads = [
  'this version ÷ the other',
  'measured',
  'CPU',
  'CPU in a round',
  'CPU by process',
  'per second',
  'p50',
  'p99',
] as const;

/** The cells below {@link versionHeads}. */
export function versionCells({
  subject,
  duet,
  cpu,
  cpuByProcess,
  cpuPerOperation,
  perSecond,
  p50,
  p99,
}: VersionReport): string[] {
  return [
    subject,
    duet ? 'together' : 'in turn',
    shownRatio(cpu, 3),
    shown(cpuPerOperation),
    Object.entries(cpuByProcess)
      .map(([name, ratio]) => `${name} ${shownRatio(ratio, 2)}`)
      .join(', '),
    ...[duet ? null : perSecond, p50, p99].map((value) => (value ? shown(value) : '')),
  ];
}

const shownRatio = ({ value, margin }: Ratio, digits: number): string =>
  `${value.toFixed(digits)}${margin === null ? '' : ` ± ${margin.toFixed(digits)}`}`;

/** Three significant digits, because the measurements are not more precise. */
export const figure = (value: number): string =>
  value >= 100 ? Math.round(value).toLocaleString('en') : value.toPrecision(3);
/** The median with its spread. */
const shown = ({ median, least, most }: Spread): string => `${figure(median)} (${figure(least)}–${figure(most)})`;
