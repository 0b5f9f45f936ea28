import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';

import { repositoryRoot } from '@floodgate/local-platform/config.js';
import { startMeter, type Measurement } from './measurement.js';
import type { Roots } from './process-cpu.js';

/** A program in tools/bench/programs/parts, with its environment. */
export interface Program {
  readonly name: string;
  readonly env: Readonly<Record<string, string>>;
  /** The time for data that it stores before it is ready. */
  readonly preparationMs?: number;
}

/** Programs that are measured together: one sends requests, the others answer. */
export interface Programs {
  readonly asks: Program;
  readonly answers?: readonly Program[];
  /** Servers whose CPU time is added. */
  readonly servers: Roots;
}

type Round = { seconds: number; signal: AbortSignal };
type FromProgram = 'ready' | Pick<Measurement, 'operations' | 'seconds' | 'extra'>;
const readyWithinMs = 60_000;
/** A task with a fixed amount of work takes longer on a slow machine. */
const slownessMax = 5;
const lingerMs = 30_000;
const endWithinMs = 15_000;

/** Starts the programs, measures them for `seconds`, and ends them. @throws if one does not get ready, or ends early */
export function measurePrograms(programs: Programs, options: Round): Promise<Measurement> {
  return withPrograms(programs, options, (measure) => measure('main'));
}

/** As {@link measurePrograms}, for a program with several tasks. */
export async function withPrograms(
  { asks, answers = [], servers }: Programs,
  { seconds, signal }: Round,
  use: (measure: (task: string) => Promise<Measurement>) => Promise<Measurement>,
): Promise<Measurement> {
  const children: ChildProcess[] = [];
  const start = async (program: Program): Promise<ChildProcess> => {
    const child = fork(path.join(repositoryRoot(), 'dist', 'load', `${program.name}.js`), [], {
      cwd: '/',
      execArgv: [],
      env: { NODE_ENV: 'production', ...program.env },
    });
    children.push(child);
    if ((await nextMessage(child, program.name, readyWithinMs + (program.preparationMs ?? 0), signal)) !== 'ready')
      throw new Error(`${program.name} did not say that it was ready`);
    return child;
  };
  try {
    const responding = await Promise.all(answers.map(start));
    const sender = await start(asks);
    const roots: Roots = {
      [asks.name]: sender.pid!,
      ...Object.fromEntries(answers.map(({ name }, index) => [name, responding[index]!.pid!])),
      ...servers,
    };
    return await use(async (task) => {
      const used = startMeter(roots);
      sender.send({ task, seconds });
      const done = await nextMessage(sender, asks.name, seconds * 1_000 * slownessMax + lingerMs, signal);
      if (done === 'ready') throw new Error(`${asks.name} did not say what it did`);
      return { ...used(), ...done };
    });
  } finally {
    await Promise.all(children.map(end));
  }
}

/** Disconnects from a program, which then removes its data from the servers and ends. */
async function end(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const gone = once(child, 'exit').catch(() => undefined);
  const timer = setTimeout(() => child.kill('SIGKILL'), endWithinMs);
  if (child.connected) child.disconnect();
  await gone;
  clearTimeout(timer);
}

function nextMessage(child: ChildProcess, name: string, withinMs: number, signal: AbortSignal): Promise<FromProgram> {
  return new Promise((resolve, reject) => {
    const fail = (why: string): void => reject(new Error(`${name} ${why}`));
    const timer = setTimeout(() => fail(`said nothing for ${withinMs / 1_000} s`), withinMs);
    const stopped = (): void => fail('was stopped');
    signal.addEventListener('abort', stopped, { once: true });
    child.once('error', (error) => fail(error.message));
    child.once('exit', (code) => fail(`ended (exit ${String(code)})`));
    child.once('message', (message: FromProgram) => {
      clearTimeout(timer);
      signal.removeEventListener('abort', stopped);
      resolve(message);
    });
  });
}
