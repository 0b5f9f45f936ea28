import { cpus, totalmem } from 'node:os';

import { isDuet } from './comparisons/between-versions.js';
import { times } from './comparisons/comparison.js';
import { cpuPerOperation, perSecond, type Measurement } from './measurement.js';
import type { BenchOptions, Measured } from './run-bench.js';
import { ratioOf, spreadOf, type Ratio, type Spread } from './statistics.js';

/** All results of a run, as in the JSON file. */
export interface BenchReport {
  readonly at: string;
  readonly machine: {
    readonly cpus: number;
    readonly model: string;
    readonly memoryGiB: number;
    readonly node: string;
  };
  readonly rounds: number;
  readonly secondsPerRound: number;
  readonly connections: number;
  /** The folder of the other version; null if none was measured. */
  readonly against: string | null;
  readonly comparisons: readonly ComparisonReport[];
}

export interface ComparisonReport {
  readonly name: string;
  readonly title: string;
  readonly operation: string;
  /** The unit of the `extra` figures, if they have a table; else null. */
  readonly figures: string | null;
  readonly subjects: readonly SubjectReport[];
  readonly keyFigures: readonly { readonly name: string; readonly value: Spread }[];
  readonly versions: readonly VersionReport[];
}

/** The figures of this version divided by those of the other version. The spreads are those of the ratios within each round. */
export interface VersionReport {
  readonly subject: string;
  /** True if both versions were measured at the same time. Then they had the same rate. */
  readonly duet: boolean;
  /** CPU time per operation, over all rounds. */
  readonly cpu: Ratio;
  /** The same for each process that works in both versions. */
  readonly cpuByProcess: Readonly<Record<string, Ratio>>;
  readonly cpuPerOperation: Spread;
  readonly perSecond: Spread;
  readonly p50: Spread | null;
  readonly p99: Spread | null;
}

export interface SubjectReport {
  readonly name: string;
  readonly cpuUsPerOperation: Spread;
  /** Medians, by process. */
  readonly cpuUsByProcess: Readonly<Record<string, number>>;
  readonly perSecond: Spread;
  readonly p50Ms: Spread | null;
  readonly p99Ms: Spread | null;
  /** Medians, MiB, by process. */
  readonly memoryMiB: Readonly<Record<string, number>>;
  readonly extra: Readonly<Record<string, Spread>>;
  readonly remarks: readonly string[];
  /** Why rounds are invalid. If there is any reason, the figures are not a result. */
  readonly invalid: readonly string[];
  /** The audits of all rounds that have one. */
  readonly audits: readonly NonNullable<Measurement['audit']>[];
}

/** Summarises a run: medians with their spread. */
export function reportOf(
  measured: readonly Measured[],
  { seconds, connections, against }: Pick<BenchOptions, 'seconds' | 'connections' | 'against'>,
): BenchReport {
  const [first] = cpus();
  return {
    at: new Date().toISOString(),
    machine: {
      cpus: cpus().length,
      model: first?.model ?? 'unknown',
      memoryGiB: Math.round(totalmem() / 2 ** 30),
      node: process.versions.node,
    },
    rounds: Math.max(...measured.map((one) => one.rounds.length)),
    secondsPerRound: seconds,
    connections,
    against,
    comparisons: measured.map(({ comparison, rounds: all }) => ({
      name: comparison.name,
      title: comparison.title,
      operation: comparison.operation,
      figures: comparison.figures ?? null,
      subjects: comparison.subjects.map((name) =>
        subjectReport(
          name,
          all.map((round) => round.get(name)!),
        ),
      ),
      keyFigures: comparison.keyFigures.map(({ name, of }) => ({ name, value: spreadOf(all.map(of)) })),
      versions: (comparison.versions ?? []).map(({ subject, other }) => ({
        ...versionReport(subject, other, all),
        duet: isDuet(comparison),
      })),
    })),
  };
}

/** Whether the audits of all sales are clean. */
export const isClean = ({ comparisons }: BenchReport): boolean =>
  comparisons.every(({ subjects }) => subjects.every(({ audits }) => audits.every((word) => word === 'clean')));

/** A warning for each invalid round of these subjects. */
export const invalidRounds = (subjects: readonly SubjectReport[]): string[] =>
  subjects.flatMap(({ name, invalid }) => invalid.map((reason) => `Invalid run of ${name}, not a result: ${reason}.`));

function subjectReport(name: string, all: readonly Measurement[]): SubjectReport {
  const latency = all.flatMap(({ latencyMs }) => latencyMs ?? []);
  return {
    name,
    cpuUsPerOperation: spreadOf(all.map(cpuPerOperation)),
    cpuUsByProcess: byName(all.map(({ cpuUs, operations }) => mapped(cpuUs, (us) => us / operations))),
    perSecond: spreadOf(all.map(perSecond)),
    p50Ms: latency.length > 0 ? spreadOf(latency.map(({ p50 }) => p50)) : null,
    p99Ms: latency.length > 0 ? spreadOf(latency.map(({ p99 }) => p99)) : null,
    memoryMiB: byName(all.map(({ memoryBytes }) => mapped(memoryBytes, (bytes) => bytes / 2 ** 20))),
    extra: spreads(all.flatMap(({ extra }) => (extra ? [extra] : []))),
    remarks: [...new Set(all.flatMap(({ remarks }) => remarks ?? []))],
    invalid: all.flatMap(({ invalid }) => invalid ?? []),
    audits: all.flatMap(({ audit }) => audit ?? []),
  };
}

function versionReport(subject: string, other: string, rounds: Measured['rounds']): Omit<VersionReport, 'duet'> {
  const ratio = (figure: (measurement: Measurement) => number): Spread =>
    spreadOf(rounds.map(times(figure, subject, other)));
  const waited = rounds.every((round) => round.get(subject)?.latencyMs && round.get(other)?.latencyMs);
  const pairs = rounds.map((round) => [round.get(subject)!, round.get(other)!] as const);
  const overAll = (figure: (measurement: Measurement) => number): Ratio =>
    ratioOf(pairs.map(([ours, others]) => [figure(ours), figure(others)]));
  const processes = Object.keys(pairs[0]![0].cpuUs).filter((name) => pairs.some(([, { cpuUs }]) => cpuUs[name]));
  return {
    subject,
    cpu: overAll(cpuPerOperation),
    cpuByProcess: Object.fromEntries(
      processes.map((name) => [name, overAll(({ cpuUs, operations }) => cpuUs[name]! / operations)]),
    ),
    cpuPerOperation: ratio(cpuPerOperation),
    perSecond: ratio(perSecond),
    p50: waited ? ratio(({ latencyMs }) => latencyMs!.p50) : null,
    p99: waited ? ratio(({ latencyMs }) => latencyMs!.p99) : null,
  };
}

const mapped = (record: Readonly<Record<string, number>>, change: (value: number) => number): Record<string, number> =>
  Object.fromEntries(Object.entries(record).map(([name, value]) => [name, change(value)]));
const spreads = (all: readonly Readonly<Record<string, number>>[]): Record<string, Spread> =>
  Object.fromEntries(Object.keys(all[0] ?? {}).map((name) => [name, spreadOf(all.map((one) => one[name]!))]));
const byName = (all: readonly Readonly<Record<string, number>>[]): Record<string, number> =>
  Object.fromEntries(Object.entries(spreads(all)).map(([name, { median }]) => [name, median]));
