import { appendFileSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { readRunningCpu } from '../../../tools/bench/src/process-cpu.ts';

const { TEST_CPU_LOG: log, TEST_PLATFORMS: platforms, JEST_WORKER_ID: worker = '1' } = process.env;
/** Microseconds by process id, at the end of the previous file. */
let before = log ? read() : {};

/** Logs what this worker, its children and its shared platform have used since the previous file. The test command prints the log. */
export function logCpuTime(testPath) {
  if (!log) return;
  const after = read();
  const usedUs = Object.entries(after).reduce((sum, [pid, us]) => sum + us - (before[pid] ?? 0), 0);
  before = after;
  appendFileSync(log, `${JSON.stringify([testPath, usedUs / 1_000])}\n`);
}

function read() {
  // Other systems have no /proc, so only the worker itself is counted there.
  if (process.platform !== 'linux') return { [process.pid]: process.cpuUsage().user + process.cpuUsage().system };
  return readRunningCpu(Object.fromEntries([process.pid, ...platformPids()].map((pid) => [pid, pid])));
}

function platformPids() {
  if (!platforms) return [];
  const { run } = JSON.parse(readFileSync(path.join(platforms, `${worker}.json`), 'utf8'));
  return [...run.services, run.redis, run.sandboxPayment].map(({ pid }) => pid);
}
