import type { ChildProcess } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';

import { backOffDelay } from '@floodgate/platform';
import { isFree } from '@floodgate/platform/ports';
import { diskProblem } from './disk.js';
import { PortTakenError } from './taken-port.js';
import { signalIfRunning, spawnOwned, type ProcessSpec } from './owned-process.js';
import { activityOf, hasForeignListener } from './process-tree.js';
import { StartProgress, type StartSample } from './start-progress.js';

/** Describes to the supervisor how to start a server, check it, and stop it. */
export interface ServerSpec {
  readonly name: string;
  /** Called before every start and restart. Prepares what the server needs, such as files. */
  readonly launch: () => Promise<ProcessSpec>;
  readonly isReady: () => Promise<boolean>;
  /** How long a start may be without progress; see {@link StartProgress}. */
  readonly readyWithinMs: number;
  /** The ports that it listens on. If another program has one of them, the first start fails with a {@link PortTakenError}. */
  readonly ports?: readonly number[];
  /** What is missing while it is not ready, for the error; default: a response on its first port. */
  readonly waitsFor?: () => string;
  /** Other processes whose work counts as its progress, such as the database that runs its migration. */
  readonly helpers?: () => readonly number[];
  readonly stopSignal: NodeJS.Signals;
  /** If it has not stopped after this time, it gets a SIGKILL. */
  readonly stopWithinMs: number;
  /** The maximum back-off before a restart; default 3 s. */
  readonly backoffMaxMs?: number;
}

/** Events of a supervised process, for the log and for run.json. */
export type ProcessEvent = 'started' | 'died' | 'restarted' | 'killed';

/** A listener that prints all events except the first start. */
export const noteTrouble =
  (note: (line: string) => void) =>
  (event: ProcessEvent, { spec }: SupervisedProcess, detail: string): void => {
    if (event !== 'started') note(`${spec.name} ${event} (${detail})`);
  };

/** The pauses between probes grow with the wait, because probes take the CPU from a slow start. */
const pollMs = (waitedMs: number): number => Math.min(Math.max(40, waitedMs / 20), 250);
const sampleEveryMs = 1_000;
/** The first restart is immediate. If a process dies repeatedly within 10 s, the back-off grows. */
const backoffFirstMs = 100;
const backoffMaxMs = 3_000;
const stableMs = 10_000;
/** If a server never gets ready, give up after this many starts and show its log. */
const startAttemptsMax = 5;

/** Runs a server, and restarts it after a crash until `stop` is called. */
export class SupervisedProcess {
  /** The pid of the running process; null if none runs. */
  pid: number | null = null;
  /** The pid of the running process, or during a restart that of the last one, so that run.json always has a pid. */
  lastPid = 0;
  private child: ChildProcess | null = null;
  private stopping = false;
  private launching: Promise<void> = Promise.resolve();
  private exited: Promise<void> = Promise.resolve();
  private earlyDeaths = 0;
  private failedStarts = 0;
  private everReady = false;
  private lastSpec: ProcessSpec | null = null;
  private restart: NodeJS.Timeout | null = null;
  private failure: Error | null = null;

  constructor(
    readonly spec: ServerSpec,
    private readonly onEvent: (event: ProcessEvent, server: SupervisedProcess, detail: string) => void,
  ) {}

  /** Starts the server and waits until it is ready. If it fails, the error contains the end of its log. */
  async start(): Promise<void> {
    await this.launch('started');
    await this.untilReady();
    this.everReady = true;
  }

  /** Waits until the server is ready (again). */
  async untilReady(): Promise<void> {
    const startedAtMs = performance.now();
    let sampledAtMs = startedAtMs;
    let stuck: string | null = null;
    let progress: StartProgress | undefined;
    while (!(await this.responds())) {
      if (this.failure) throw this.failure;
      if (this.stopping) throw new Error(`${this.spec.name} was stopped while it started`);
      if (stuck !== null)
        throw new Error(
          `${this.spec.name} ${stuck} while the start waited for ${this.awaited()}${this.disk()}${this.logTail()}`,
        );
      await delay(pollMs(performance.now() - startedAtMs));
      if (performance.now() - sampledAtMs < sampleEveryMs) continue;
      const sample = this.sample();
      sampledAtMs = sample.atMs;
      progress ??= new StartProgress(this.spec.readyWithinMs, sample);
      stuck = progress.evaluate(sample); // One more probe follows, because the server may be idle since it is ready.
    }
  }

  /** Prevents further restarts. */
  retire(): void {
    this.stopping = true;
    if (this.restart) clearTimeout(this.restart);
  }

  /** Stops the server: first with its stop signal, then with SIGKILL. Never throws. */
  async stop(): Promise<void> {
    this.retire();
    await this.launching.catch(() => undefined); // The caller of start() gets the error.
    if (!this.child) return;
    const pid = this.pid;
    this.child.kill(this.spec.stopSignal);
    const inTime = await Promise.race([
      this.exited.then(() => true),
      delay(this.spec.stopWithinMs, false, { ref: false }),
    ]);
    if (!inTime) {
      this.onEvent('killed', this, `it did not stop within ${this.spec.stopWithinMs / 1000} s`);
      this.child.kill('SIGKILL');
    }
    await this.exited;
    if (pid !== null) killGroup(pid);
  }

  /** Whether the server is ready. Before its first success, a response may also come from another program that took the port. */
  private async responds(): Promise<boolean> {
    const { name, isReady, ports = [] } = this.spec;
    if (this.everReady || ports.length === 0) return await isReady();
    const response = isReady();
    const hasResponded = await response.catch(() => true); // A refusal, for example of the password, is a response too.
    if (!hasResponded && this.failedStarts === 0) return false;
    for (const port of ports) if (await this.isTaken(port)) throw new PortTakenError(name, port);
    return (await response) && this.pid !== null;
  }

  private async isTaken(port: number): Promise<boolean> {
    if (this.pid !== null) return hasForeignListener(this.pid, port);
    const { lastPid } = this;
    return !(await isFree(port)) && this.lastPid === lastPid; // After a restart, the server itself may have the port.
  }

  private sample(): StartSample {
    const pids = [...(this.pid === null ? [] : [this.pid]), ...(this.spec.helpers?.() ?? [])];
    return { atMs: performance.now(), ...activityOf(pids), log: this.log() };
  }

  private awaited(): string {
    const { waitsFor, ports: [port] = [] } = this.spec;
    return waitsFor?.() ?? (port === undefined ? 'its first answer' : `its answer on port ${port}`);
  }

  private launch(event: 'started' | 'restarted'): Promise<void> {
    this.launching = this.spawn(event);
    return this.launching;
  }

  private async spawn(event: 'started' | 'restarted'): Promise<void> {
    const spec = await this.spec.launch();
    if (this.stopping) return;
    this.lastSpec = spec;
    const child = spawnOwned(spec);
    const startedAt = Date.now();
    this.child = child;
    this.pid = child.pid ?? null;
    this.lastPid = child.pid ?? this.lastPid;
    this.exited = new Promise((resolve) => {
      const ended = (detail: string): void => {
        if (this.child !== child) return;
        this.child = null;
        if (this.pid !== null) killGroup(this.pid);
        this.pid = null;
        resolve();
        if (!this.stopping) this.died(detail, Date.now() - startedAt);
      };
      child.once('error', (error) => ended(error.message));
      child.once('exit', (code, signal) => ended(signal ?? `exit ${String(code)}`));
    });
    this.onEvent(event, this, `pid ${String(this.pid)}`);
  }

  private died(detail: string, livedMs: number): void {
    this.earlyDeaths = livedMs < stableMs ? this.earlyDeaths + 1 : 0;
    if (!this.everReady && ++this.failedStarts >= startAttemptsMax) {
      this.failure = new Error(`${this.spec.name} ended while it started (${detail})${this.logTail()}`);
      return;
    }
    this.onEvent('died', this, detail);
    const waitMs =
      this.earlyDeaths <= 1
        ? 0
        : backOffDelay(this.earlyDeaths - 1, backoffFirstMs, this.spec.backoffMaxMs ?? backoffMaxMs);
    this.restart = setTimeout(() => {
      this.launch('restarted').catch((error: unknown) => this.died(String(error), 0));
    }, waitMs);
  }

  private disk(): string {
    const file = this.lastSpec?.logFile;
    return file === undefined ? '' : diskProblem(path.dirname(file));
  }

  private log(): string {
    const file = this.lastSpec?.logFile;
    return file !== undefined && existsSync(file) ? readFileSync(file, 'utf8') : '';
  }

  private logTail(): string {
    const file = this.lastSpec?.logFile;
    if (file === undefined) return '';
    const lines = this.log().trimEnd().split('\n').slice(-8);
    return `; the end of ${file}:\n${lines.map((line) => `  | ${line.slice(0, 400)}`).join('\n')}`;
  }
}

/** Kills child processes that a server left in its group, for example Redis's process that rewrites the file. */
const killGroup = (pid: number): boolean => signalIfRunning(-pid, 'SIGKILL');
