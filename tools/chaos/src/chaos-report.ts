import { number } from '@floodgate/scenario/report/counts.js';
import type { ChaosEvaluation, ChaosVerdict } from './chaos-verdict.js';
import { faultKind, faultNames, type FaultName } from './faults.js';
import { isLate, type Struck } from './nemesis.js';
import type { OperationCounts } from './operations.js';

/** The results for one kind of fault. Times are measured from the recovery of the affected part until a buyer gets a unit again. */
export interface Recovery {
  readonly kind: FaultName;
  readonly struck: number;
  readonly medianMs: number | null;
  readonly longestMs: number | null;
  readonly limitMs: number;
  /** Number of faults after which no buyer got a unit within the limit. */
  readonly late: number;
}

/** The report of a run, written to a file as JSON. */
export interface ChaosReport {
  readonly verdict: ChaosVerdict;
  readonly seed: number;
  readonly minutes: number;
  readonly seconds: number;
  readonly operations: { readonly total: number; readonly ok: number; readonly fail: number; readonly unknown: number };
  readonly operationsByName: OperationCounts;
  readonly classes: ChaosEvaluation['classes'];
  /** Number of attempts whose outcome was unknown at first, and which turned out to have reserved units. */
  readonly recovered: number;
  readonly faults: number;
  readonly recoveries: readonly Recovery[];
  /** How many processes were killed at each crash point. */
  readonly crashPoints: Readonly<Record<string, number>>;
  readonly deadLetters: number;
  readonly steps: readonly (Omit<Struck, 'step'> & { readonly step: string })[];
  readonly findings: readonly string[];
}

/**
 * The results for each kind of fault that was caused, in the order of the table. The median of an even number of values is the
 * upper middle one.
 */
export function recoveriesOf(struck: readonly Struck[]): Recovery[] {
  return faultNames.flatMap((kind) => {
    const mine = struck.filter(({ step }) => step.fault === kind);
    if (mine.length === 0) return [];
    const times = mine.flatMap(({ sellsAfterMs }) => sellsAfterMs ?? []).toSorted((a, b) => a - b);
    return [
      {
        kind,
        struck: mine.length,
        medianMs: times[Math.floor(times.length / 2)] ?? null,
        longestMs: times.at(-1) ?? null,
        limitMs: faultKind(kind).sellsWithinSeconds * 1_000,
        late: mine.filter(isLate).length,
      },
    ];
  });
}

const seconds = (ms: number | null): string => (ms === null ? 'never' : `${(ms / 1_000).toFixed(1)} s`);

/** The report as a Markdown page. */
export function chaosPage(report: ChaosReport): string {
  const { operations: all, classes } = report;
  return [
    `# Chaos, seed ${report.seed}: ${report.verdict}`,
    '',
    `\`npm run chaos -- --seed ${report.seed} --minutes ${report.minutes}\` took ${report.seconds} s: ${number(report.faults)} faults under ${number(all.total)} operations (${number(all.ok)} done, ${number(all.fail)} refused, ${number(all.unknown)} without a certain answer at first).`,
    '',
    `Lost ${classes.lost}, unexpected ${classes.unexpected}, duplicated ${classes.duplicated}, taken back ${classes.takenBack}, otherwise wrong ${classes.wrong}. Recovered: ${number(report.recovered)} keys whose outcome was unknown at first. Dead letters: ${report.deadLetters}, all of them poisoned.`,
    '',
    ...(report.findings.length > 0
      ? ['## What stands against it', '', ...report.findings.map((finding) => `- ${finding}`), '']
      : []),
    '## Time until a buyer gets a unit again',
    '',
    '| Fault | | Struck | Median | Longest | Limit | Late |',
    '|---|---|---|---|---|---|---|',
    ...report.recoveries.map(
      ({ kind, struck, medianMs, longestMs, limitMs, late }) =>
        `| ${kind} | ${faultKind(kind).what} | ${struck} | ${seconds(medianMs)} | ${seconds(longestMs)} | ${limitMs / 1_000} s | ${late} |`,
    ),
    '',
    '## Operations',
    '',
    '| Operation | Done | Refused | Unknown |',
    '|---|---|---|---|',
    ...Object.entries(report.operationsByName).map(
      ([name, { ok, fail, unknown }]) => `| ${name} | ${number(ok)} | ${number(fail)} | ${number(unknown)} |`,
    ),
    '',
    '## Deaths at crash points',
    '',
    '| Point | Deaths |',
    '|---|---|',
    ...Object.entries(report.crashPoints).map(([point, deaths]) => `| ${point} | ${deaths} |`),
    '',
    '## Every fault',
    '',
    '| At | Fault | Away | Sold again after | |',
    '|---|---|---|---|---|',
    ...report.steps.map(
      ({ step, atMs, awayMs, sellsAfterMs, hit, failed }) =>
        `| ${seconds(atMs)} | ${step} | ${seconds(awayMs)} | ${seconds(sellsAfterMs)} | ${failed ?? (hit === false ? 'not hit' : '')} |`,
    ),
    '',
  ].join('\n');
}
