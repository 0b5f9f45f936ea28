import { mkdirSync, readdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';

import { playDrops } from '@floodgate/scenario/drops/play-drops.js';
import { playScenario, scenarioNames } from '@floodgate/scenario/play.js';
import { ClonePlatform, floodgateDir } from '@floodgate/local-platform/supervisor/clone-platform.js';
import type { RunFile } from '@floodgate/local-platform/supervisor/run-file.js';
import { callersPath } from './arguments.js';
import { aborted, type CommandContext } from './command.js';
import { alreadyUp } from './up-command.js';

/** Only this command makes folders with such names. */
const demoName = /^demo-\d{4}-\d{2}-\d{2}T\d{2}-\d{2}-\d{2}-\d{3}Z$/;
const interruptedExitCode = 130;
const defaultScenario = 'first-week';

/** The demo: starts a platform with fresh data, plays a scenario, and prints the report and the verdict. */
export async function startCommand({ args, note, stop, hurry }: CommandContext): Promise<number> {
  const options = readArguments(args);
  const clone = new ClonePlatform();
  if (clone.claim() === 'taken') throw new Error(alreadyUp());
  hurry.addEventListener('abort', () => clone.killNow(), { once: true });
  removeOldDemos();
  const stateDir = path.join(floodgateDir(), `demo-${new Date().toISOString().replaceAll(/[:.]/g, '-')}`);
  mkdirSync(stateDir, { recursive: true, mode: 0o700 });
  const ended = new AbortController();
  try {
    const starting = clone.start(stateDir, note);
    await Promise.race([starting, aborted(stop)]);
    if (stop.aborted) return interruptedExitCode;
    const platform = await starting;
    if (options.observe) await clone.observe(stateDir, note);
    note(`the platform is up; playing ${options.name}`);
    const { run } = platform;
    // The other scenarios set switches of their own.
    if (!options.once && options.name === defaultScenario) startDrops(run, ended.signal, note);
    const playing = playScenario({ ...options, visitors: !options.once, fitsMachine: true, run, signal: stop, note });
    await Promise.race([playing, aborted(stop)]);
    if (stop.aborted) return interruptedExitCode;
    const { verdict } = await playing;
    if (!options.once) {
      for (const line of closingLines(run)) note(line);
      await aborted(stop);
    }
    return verdict === 'clean' ? 0 : 1;
  } finally {
    ended.abort();
    note('stopping');
    await clone.stop();
    rmSync(stateDir, { recursive: true, force: true });
    note('everything is stopped');
  }
}

function startDrops(run: RunFile, signal: AbortSignal, note: CommandContext['note']): void {
  playDrops({ run, signal, note }).catch((error: unknown) => {
    if (!signal.aborted) note(`the drops have stopped: ${(error as Error).message}`);
  });
}

const closingLines = ({ gatewayUrl, mailbox }: RunFile): string[] => [
  'the platform stays up; Ctrl-C stops it',
  '',
  `  API         ${gatewayUrl}/docs`,
  `  storefront  ${gatewayUrl}/`,
  `  console     ${gatewayUrl}/console/`,
  `  pipeline    ${gatewayUrl}/console/#/pipeline (log in as an operator)`,
  `  mailbox     ${mailbox?.url}/`,
];

interface StartArguments {
  readonly name: string;
  readonly once: boolean;
  readonly observe: boolean;
  readonly reportFile?: string;
  readonly seed?: number;
}

function readArguments(args: readonly string[]): StartArguments {
  const { values } = parseArgs({
    args: [...args],
    options: {
      once: { type: 'boolean', default: false },
      observe: { type: 'boolean', default: false },
      scenario: { type: 'string', default: defaultScenario },
      report: { type: 'string' },
      seed: { type: 'string' },
    },
  });
  if (!scenarioNames().includes(values.scenario))
    throw new Error(`there is no scenario ${values.scenario}: choose one of ${scenarioNames().join(', ')}`);
  const seed = values.seed === undefined ? undefined : Number(values.seed);
  if (seed !== undefined && !Number.isSafeInteger(seed))
    throw new Error(`--seed must be a whole number, not ${values.seed}`);
  return {
    name: values.scenario,
    once: values.once,
    observe: values.observe,
    ...(values.report === undefined ? {} : { reportFile: callersPath(values.report) }),
    ...(seed === undefined ? {} : { seed }),
  };
}

/** Removes the data of killed demos. None is in use, because this process owns the clone now. */
function removeOldDemos(): void {
  for (const name of readdirSync(floodgateDir()))
    if (demoName.test(name)) rmSync(path.join(floodgateDir(), name), { recursive: true, force: true });
}
