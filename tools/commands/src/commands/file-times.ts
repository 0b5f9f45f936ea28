import path from 'node:path';

/** What one test file has cost. */
export interface FileTime {
  readonly file: string;
  readonly ms: number;
  /** Of its worker, the processes that it started, and the shared platform that it used. Shared servers are not included. */
  readonly cpuMs: number;
}

/** The part of Jest's JSON report that has the times. */
export interface TimedReport {
  readonly testResults: readonly { readonly name: string; readonly startTime: number; readonly endTime: number }[];
}

/**
 * Reads the times of each file, by its path under `root`.
 * @param cpuLog what Jest's environment has written: for each file a line with the JSON `[path, milliseconds]`
 */
export function fileTimes(report: TimedReport, cpuLog: string, root: string): FileTime[] {
  const lines = cpuLog.split('\n').filter((line) => line !== '');
  const cpuMs = new Map(lines.map((line) => JSON.parse(line) as [string, number]));
  return report.testResults.map(({ name, startTime, endTime }) => ({
    file: path.relative(root, name),
    ms: endTime - startTime,
    cpuMs: cpuMs.get(name) ?? 0,
  }));
}

/** A table with one line per run of a file, the most expensive first. */
export function timeLines(times: readonly FileTime[]): string[] {
  const seconds = (ms: number): string => `${(ms / 1000).toFixed(1).padStart(7)} s`;
  const rows = times.toSorted((a, b) => b.cpuMs - a.cpuMs || b.ms - a.ms);
  return [
    `${'CPU'.padStart(9)}${'time'.padStart(9)}  file`,
    ...rows.map(({ file, ms, cpuMs }) => `${seconds(cpuMs)}${seconds(ms)}  ${file}`),
  ];
}
