import { mkdirSync, readdirSync, rmSync, statSync } from 'node:fs';
import path from 'node:path';

import { useNewestServers } from '@floodgate/local-platform/infra/newest-servers.js';
import type { InfraUrls } from '@floodgate/local-platform/infra/private-infra.js';
import { identify } from '@floodgate/local-platform/process/process-identity.js';
import { floodgateDir } from '@floodgate/local-platform/supervisor/clone-platform.js';
import type { CommandContext } from './command.js';
import { runJest, type TestKind } from './jest-run.js';
import { startSharedPlatforms } from './shared-platforms.js';
import { tallyLine } from './tally.js';
import { TestRun } from './test-run.js';
import { serversAtHand, withServers } from './with-servers.js';

/**
 * More than the cores of a small machine, because these tests spend half of their time waiting. Tests that measure time are drills that
 * run alone.
 */
const workersMax = 4;
/** Each of these workers has a platform. With more, requests miss their time limits on two cores. */
const e2eAtOnce = 3;
/** Fewer than `workersMax`, because a drill starts many processes, and needs both cores now and then. With three, drills time out. */
const drillsAtOnce = 2;
/** Only test runs, chaos and bench make folders with such names. */
const testDirPattern = /^test-(\d+)-(?:servers|platforms|chaos|bench|e2e-[0-9a-f]{12})$/;
/** The logs of a platform stay for this long, so that the next command of `.ci/run` does not remove those of a failed test. */
const logsKeptMs = 3_600_000;
const drillKinds: readonly TestKind[] = ['drill-alone', 'drill-main', 'drill'];
/** With this flag, `test` and `drills` run on the newest Postgres, Valkey and RabbitMQ of conda-forge. */
const newestFlag = '--newest-servers';
const everyKind: readonly TestKind[] = ['unit', 'integration', 'e2e', 'e2e-own', ...drillKinds];

/**
 * Runs format, lint, types, unit, integration and end-to-end tests on private servers. With arguments: only the test files
 * whose path contains one of them, drills included. The last line is `N passed, N failed`.
 */
export function testCommand(context: CommandContext): Promise<number> {
  return choiceOf(context).length > 0 ? runNamed(context, everyKind) : runAll(context, everyTest);
}

/**
 * Runs the drills, which are tests that take minutes. With `--main`: only those of the main promise. With other arguments: only those
 * whose path contains one of them.
 */
export function drillsCommand(context: CommandContext): Promise<number> {
  if (context.args.includes('--main')) {
    if (choiceOf(context).length > 1)
      throw new Error('--main chooses the drills itself, and takes no further argument');
    return runAll(context, mainDrills);
  }
  return choiceOf(context).length > 0 ? runNamed(context, drillKinds) : runAll(context, everyDrill);
}

/** Runs only unit and architecture tests, which need no servers. */
export async function unitCommand({ args, note, stop }: CommandContext): Promise<number> {
  const { tally } = await runJest({ projects: ['unit'], patterns: args, urls: null, workersMax: 2, stop, note });
  note(tallyLine(tally));
  return tally.failed === 0 ? 0 : 1;
}

/** The arguments that choose test files. */
const choiceOf = ({ args }: CommandContext): string[] => args.filter((arg) => arg !== newestFlag);

type Stages = (run: TestRun, ready: () => Promise<InfraUrls>) => Promise<void>;

async function everyTest(run: TestRun, ready: () => Promise<InfraUrls>): Promise<void> {
  await run.tool('format', 'oxfmt', ['--check']);
  // Linting and type-checking share one pass, so that files are read only once.
  await run.tool('lint and types', 'oxlint', ['--type-aware', '--type-check']);
  const urls = await ready();
  await run.jest({ kinds: ['unit', 'integration'], urls, workersMax });
  await run.jest({ kinds: ['e2e-own'], urls, workersMax: drillsAtOnce });
  const platforms = await startSharedPlatforms(urls, e2eAtOnce);
  try {
    await run.jest({ kinds: ['e2e'], urls, workersMax: e2eAtOnce, env: platforms.env });
  } finally {
    await platforms.stop();
  }
}

async function everyDrill(run: TestRun, ready: () => Promise<InfraUrls>): Promise<void> {
  const urls = await ready();
  await run.jest({ kinds: ['drill-alone'], urls, workersMax: 1 });
  await run.jest({ kinds: ['drill-main', 'drill'], urls, workersMax: drillsAtOnce });
}

async function mainDrills(run: TestRun, ready: () => Promise<InfraUrls>): Promise<void> {
  await run.jest({ kinds: ['drill-main'], urls: await ready(), workersMax: drillsAtOnce });
}

/** Runs the stages on private servers, which start in the background. */
function runAll(context: CommandContext, stages: Stages): Promise<number> {
  return runAndCount(context, null, stages);
}

/** Runs the files that match the arguments, on running servers if there are any, otherwise on private ones. */
function runNamed(context: CommandContext, kinds: readonly TestKind[]): Promise<number> {
  return runAndCount(context, serversAtHand(), async (run, ready) =>
    run.jest({ kinds, patterns: choiceOf(context), urls: await ready(), workersMax: 1 }),
  );
}

async function runAndCount(context: CommandContext, servers: InfraUrls | null, stages: Stages): Promise<number> {
  removeDeadTestDirs();
  const run = new TestRun(context);
  const wantsNewest = context.args.includes(newestFlag);
  try {
    if (wantsNewest) await useNewestServers(context.note, context.stop);
    await withServers(context, wantsNewest ? null : servers, (ready) => stages(run, ready));
  } catch (error) {
    run.failed((error as Error).message);
  }
  return run.finish();
}

/** Removes the data of earlier test runs that were killed or had failures. */
function removeDeadTestDirs(): void {
  mkdirSync(floodgateDir(), { recursive: true, mode: 0o700 });
  for (const name of readdirSync(floodgateDir())) {
    const pid = testDirPattern.exec(name)?.[1];
    if (!pid || identify(Number(pid))) continue;
    const folder = path.join(floodgateDir(), name);
    const changedAtMs = statSync(folder, { throwIfNoEntry: false })?.mtimeMs ?? 0;
    if (name.includes('-e2e-') && Date.now() - changedAtMs < logsKeptMs) continue;
    rmSync(folder, { recursive: true, force: true });
  }
}
