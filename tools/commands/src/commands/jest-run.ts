import type { ChildProcess } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { floodgateDir, repositoryRoot } from '@floodgate/local-platform/config.js';
import type { InfraUrls } from '@floodgate/local-platform/infra/private-infra.js';
import type { TestReport } from '../mutants/mutant.js';
import { signalIfRunning, spawnOwned } from '@floodgate/local-platform/process/owned-process.js';
import type { CommandContext } from './command.js';
import { failedTests } from './failed-tests.js';
import { fileTimes, type FileTime, type TimedReport } from './file-times.js';
import { jestTally, tallyLine, type JestReport, type Tally } from './tally.js';
import { toolEnvironment } from './tool-run.js';

/** The projects of jest.config.mjs. */
export type TestKind = 'unit' | 'integration' | 'e2e' | 'e2e-own' | 'drill';

export interface JestOptions {
  /** The clone to test; absent: this one. */
  readonly root?: string;
  readonly projects: readonly TestKind[];
  /** Only test files whose path contains one of these; empty: all files of the projects. */
  readonly patterns: readonly string[];
  /** Exactly these files; absent: those that match the patterns. */
  readonly files?: readonly string[];
  /** The servers for integration and end-to-end tests; null if none are needed. */
  readonly urls: InfraUrls | null;
  readonly workersMax: number;
  /** Prints only the progress and the failures. The output of Jest and of the tests goes to a file. */
  readonly isQuiet?: boolean;
  /** Additional environment variables for the tests. */
  readonly env?: Record<string, string>;
  readonly stop: AbortSignal;
  readonly note?: (line: string) => void;
}

type FullReport = JestReport & TestReport & TimedReport;

/** Jest should end this soon after writing its report. If not, a test left a timer, socket or process open, and the run fails. */
const exitWithinMs = 15_000;
const pollMs = 250;
/** If Jest itself fails in a quiet run, this much of its output is shown. */
const lastLinesMax = 60;

/** What a run of Jest has found and cost. */
export interface JestResult {
  readonly tally: Tally;
  readonly times: readonly FileTime[];
  /** One line for each failure. */
  readonly failures: readonly string[];
}

interface JestRun {
  readonly report: FullReport | null;
  readonly ended: 'ended' | 'hung';
  readonly times: readonly FileTime[];
}

/** Runs Jest and counts the results in its JSON report. If Jest does not end, or ends without a report, this counts as one failure. */
export async function runJest(options: JestOptions & { note: (line: string) => void }): Promise<JestResult> {
  const { note, projects, root = repositoryRoot() } = options;
  const title = `tests (${projects.join(', ')})`;
  const startedAtMs = Date.now();
  if (options.isQuiet) note(options.files ? `${title}: ${options.files.length} files` : title);
  const { report, ended, times } = await run(options);
  const tally = report ? jestTally(report) : { passed: 0, failed: 1 };
  const outcome = tally.failed === 0 ? `${tally.passed} ok` : `${tally.failed} FAILED`;
  if (options.isQuiet) note(`${title}: ${outcome} in ${Math.round((Date.now() - startedAtMs) / 1_000)} s`);
  const failures = report ? failedTests(report, root) : ['Jest ended without a report'];
  if (ended !== 'hung') return { tally, times, failures };
  const hung = 'Jest did not end after its last test: a test leaves a timer, a socket or a process behind';
  note(hung);
  return { tally: { ...tally, failed: tally.failed + 1 }, times, failures: [...failures, hung] };
}

/** Runs files that need no servers, one after the other, and prints the tally. @returns the exit code */
export async function runJestAlone(
  { note, stop }: CommandContext,
  options: Pick<JestOptions, 'projects' | 'patterns' | 'env'>,
): Promise<number> {
  const { tally } = await runJest({ ...options, urls: null, workersMax: 1, stop, note });
  note(tallyLine(tally));
  return tally.failed === 0 && tally.passed > 0 ? 0 : 1;
}

/** Runs Jest once, and returns its whole report, or null if there is none. */
export async function jestReport(options: JestOptions): Promise<TestReport | null> {
  return (await run(options)).report;
}

async function run(options: JestOptions): Promise<JestRun> {
  const { root = repositoryRoot(), urls, stop, note } = options;
  const dir = mkdtempSync(path.join(tmpdir(), 'floodgate-'));
  const file = path.join(dir, 'jest.json');
  const cpuLog = path.join(dir, 'cpu.ndjson');
  const progress = path.join(dir, 'progress');
  for (const empty of [cpuLog, progress]) writeFileSync(empty, '');
  const logFile = options.isQuiet ? newLogFile(options.projects) : null;
  const env = {
    ...jestEnvironment(urls),
    ...options.env,
    TEST_CPU_LOG: cpuLog,
    ...(logFile ? { TEST_LOG: logFile, TEST_PROGRESS: progress } : {}),
  };
  const output = logFile ? { logFile } : { output: 'errors' as const };
  const printProgress = follow(progress, note);
  try {
    const args = [path.join(root, 'node_modules', 'jest', 'bin', 'jest.js'), ...jestArguments(options, file)];
    const child = spawnOwned({ command: process.execPath, args, env, cwd: root, ...output });
    const ended = await watch(child, file, stop, printProgress);
    printProgress();
    const report = existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as FullReport) : null;
    if (!report && logFile && !stop.aborted)
      note?.(readFileSync(logFile, 'utf8').trimEnd().split('\n').slice(-lastLinesMax).join('\n'));
    return { report, ended, times: report ? fileTimes(report, readFileSync(cpuLog, 'utf8'), root) : [] };
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
}

function jestArguments({ projects, patterns, files = [], workersMax, isQuiet }: JestOptions, report: string): string[] {
  const reporter = path.join(repositoryRoot(), 'test', 'support', 'jest', 'progress-reporter.mjs');
  return [
    '--selectProjects',
    ...projects,
    ...(isQuiet ? ['--reporters', reporter, '--no-verbose'] : []),
    '--json',
    `--outputFile=${report}`,
    '--passWithNoTests',
    ...(workersMax === 1 ? ['--runInBand'] : [`--maxWorkers=${workersMax}`]),
    ...patterns.flatMap((pattern) => ['--testPathPatterns', pattern]),
    ...(files.length > 0 ? ['--runTestsByPath', ...files] : []),
  ];
}

/** The folder with the logs of this command's test runs. */
export function testLogDir(): string {
  const folder = path.join(floodgateDir(), `test-${process.pid}-logs`);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  return folder;
}

const newLogFile = (projects: readonly TestKind[]): string => path.join(testLogDir(), `${projects.join('-')}.log`);

/** Returns a function that prints the complete lines that were added to the file since its last call. */
function follow(file: string, note: JestOptions['note']): () => void {
  let printed = 0;
  return () => {
    const text = readFileSync(file, 'utf8');
    const end = text.lastIndexOf('\n');
    if (end < printed) return;
    note?.(text.slice(printed, end));
    printed = end + 1;
  };
}

/** The environment of a process that runs Jest. */
export const jestEnvironment = (urls: InfraUrls | null): Record<string, string> => ({
  ...toolEnvironment(),
  ...drillSettings(),
  ...serverVariables(urls),
  // The command builds and starts servers, so test/support/jest/runner.mjs need not.
  TEST_PREPARED: 'true',
  // The flags of test/support/jest/node-flags.mjs, which would otherwise start Jest a second time.
  NODE_OPTIONS: '--experimental-vm-modules --disable-warning=ExperimentalWarning --max-semi-space-size=32',
});

/** The environment variables that tell tests where the servers are. */
export const serverVariables = (urls: InfraUrls | null): Record<string, string> =>
  urls ? { TEST_REDIS_URL: urls.redis, TEST_AMQP_URL: urls.rabbitmq, TEST_DATABASE_URL: urls.postgres } : {};

/**
 * Environment variables that make drills and fuzz tests longer, or repeat a run: DRILL_ORDERS, DRILL_SEED, DRILL_ROUNDS, DRILL_TRACES,
 * FUZZ_RUNS, FUZZ_SEED. CONSOLE names the only area of the console whose pages are tested. With PICTURES, browser tests write pictures
 * of their pages.
 */
function drillSettings(): Record<string, string> {
  return Object.fromEntries(
    Object.entries(process.env).flatMap(([name, value]) =>
      /^(?:CONSOLE|PICTURES|(?:DRILL|FUZZ)_[A-Z]+)$/.test(name) && value !== undefined ? [[name, value]] : [],
    ),
  );
}

async function watch(
  child: ChildProcess,
  report: string,
  stop: AbortSignal,
  onPoll: () => void,
): Promise<'ended' | 'hung'> {
  let reportedAt: number | null = null;
  let result: 'ended' | 'hung' = 'ended';
  const kill = (): void => killTree(child);
  stop.addEventListener('abort', kill, { once: true });
  const timer = setInterval(() => {
    onPoll();
    if (reportedAt === null && existsSync(report)) reportedAt = Date.now();
    if (reportedAt === null || Date.now() - reportedAt < exitWithinMs) return;
    result = 'hung';
    killTree(child);
  }, pollMs);
  await new Promise<void>((resolve) => child.once('exit', () => resolve()));
  clearInterval(timer);
  stop.removeEventListener('abort', kill);
  return result;
}

/** Jest's workers are in its process group. Platforms that tests started end with the worker that owns them. */
function killTree({ pid }: ChildProcess): void {
  if (pid !== undefined) signalIfRunning(-pid, 'SIGKILL');
}
