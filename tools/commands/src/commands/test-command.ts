import { mkdirSync, readdirSync, rmSync, statSync } from 'node:fs';
import path from 'node:path';

import { repositoryRoot } from '@floodgate/local-platform/config.js';
import { useNewestServers } from '@floodgate/local-platform/infra/newest-servers.js';
import type { InfraUrls } from '@floodgate/local-platform/infra/private-infra.js';
import { identify } from '@floodgate/local-platform/process/process-identity.js';
import { floodgateDir } from '@floodgate/local-platform/supervisor/clone-platform.js';
import { chooseDrills, drillsAtOnce } from '../drills/concerned-drills.js';
import { changesSinceRelease } from '../drills/changed-files.js';
import { readDrills, type Drill } from '../drills/drill-list.js';
import { readOptions, text } from './arguments.js';
import type { CommandContext } from './command.js';
import { runJest, type TestKind } from './jest-run.js';
import { startSharedPlatforms } from './shared-platforms.js';
import { emptyTally, tallyLine } from './tally.js';
import { TestRun } from './test-run.js';
import { serversAtHand, withServers } from './with-servers.js';

/**
 * More than the cores of a small machine, because these tests spend half of their time waiting. Tests that measure time are drills that
 * run alone.
 */
const workersMax = 4;
/** Each of these workers has a platform. With more, requests miss their time limits on two cores. */
const e2eAtOnce = 3;
/** Only test runs, chaos and bench make folders with such names. */
const testDirPattern = /^test-(\d+)-(?:servers|platforms|chaos|bench|e2e-[0-9a-f]{12})$/;
/** The logs of a platform stay for this long, so that the next command of `.ci/run` does not remove those of a failed test. */
const logsKeptMs = 3_600_000;
/** With this flag, `test` and `drills` run on the newest Postgres, Valkey and RabbitMQ of conda-forge. */
const newestFlag = '--newest-servers';
const everyKind: readonly TestKind[] = ['unit', 'integration', 'e2e', 'e2e-own', 'drill'];
const drillsUsage = 'npm run drills -- PART-OF-PATH… | --main | --changed [--within SECONDS]';
/** The servers start and stop within this time. */
const serversSeconds = 30;

/**
 * Runs format, lint, types, unit, integration and end-to-end tests on private servers. With arguments: only the test files
 * whose path contains one of them, drills included. The last line is `N passed, N failed`.
 */
export function testCommand(context: CommandContext): Promise<number> {
  return choiceOf(context).length > 0 ? runNamed(context, everyKind) : runAll(context, everyTest);
}

/**
 * Runs the drills, which are tests that take minutes. With `--main`: only those of the main promise. With `--changed`:
 * those that the changes concern. With other arguments: only those whose path contains one of them.
 */
export async function drillsCommand(context: CommandContext): Promise<number> {
  const choice = choiceOf(context);
  if (choice.length > 0 && !choice.some((arg) => arg.startsWith('--'))) return await runNamed(context, ['drill']);
  const drills = drillsOf(choice, context.note);
  if (drills.length > 0) return await runAll(context, drillStages(drills));
  context.note(tallyLine(emptyTally));
  return 0;
}

function drillsOf(args: readonly string[], note: CommandContext['note']): readonly Drill[] {
  const flag = { type: 'boolean' } as const;
  const { main, changed, within } = readOptions(args, drillsUsage, { main: flag, changed: flag, within: text });
  if (main && args.length > 1) throw new Error('--main chooses the drills itself, and takes no further argument');
  if (within !== undefined && !(changed && /^\d+$/.test(within)))
    throw new Error(`--within belongs to --changed, and needs a whole number of seconds: ${drillsUsage}`);
  const all = readDrills(repositoryRoot());
  if (!changed) return all.filter(({ isMain }) => isMain || !main);
  const secondsMax = Number(within ?? Infinity) - serversSeconds;
  const { chosen, leftOut } = chooseDrills(all, changesSinceRelease(repositoryRoot()), secondsMax);
  const namesOf = (drills: readonly Drill[]): string => drills.map(({ name }) => name).join(', ') || 'none';
  note(`drills that run: ${namesOf(chosen)}`);
  note(`drills left out for lack of time: ${namesOf(leftOut)}`);
  return chosen;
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

function drillStages(drills: readonly Drill[]): Stages {
  return async (run, ready) => {
    const urls = await ready();
    for (const [isAlone, group] of Map.groupBy(drills, (drill) => drill.isAlone)) {
      const files = group.map(({ file }) => file);
      await run.jest({ kinds: ['drill'], files, urls, workersMax: isAlone ? 1 : drillsAtOnce });
    }
  };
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
