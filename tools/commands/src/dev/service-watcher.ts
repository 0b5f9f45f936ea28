import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { globSync, readFileSync, watch } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { promisify } from 'node:util';

import { signalIfRunning } from '@floodgate/local-platform/process/owned-process.js';
import { readRunFile } from '@floodgate/local-platform/supervisor/run-file.js';
import type { sandboxName, ServiceName } from '@floodgate/local-platform/supervisor/services.js';
import { toolEnvironment } from '../commands/tool-run.js';

export type WatchedName = ServiceName | typeof sandboxName;

export interface WatcherOptions {
  readonly root: string;
  /** The run.json of the platform. */
  readonly runFile: string;
  readonly names: readonly WatchedName[];
  readonly note: (line: string) => void;
  readonly stop: AbortSignal;
}

/** An editor or Git writes several files within this time, and one build serves them all. */
const settleMs = 150;
const readyWithinMs = 60_000;
const pollMs = 100;
const isSource = (file: string): boolean => /\.(?:ts|lua|sql|yaml|html|json)$/.test(file) && !file.endsWith('spec.ts');

/** Builds a service again when its source or a library changes, and restarts it if the result differs. */
export class ServiceWatcher {
  private readonly outdated = new Set<WatchedName>();
  /** The hash of the build that each service runs. */
  private readonly running = new Map<WatchedName, string>();
  private isBuilding = false;

  constructor(private readonly options: WatcherOptions) {}

  start(): void {
    const { root, names } = this.options;
    for (const name of names) {
      this.running.set(name, this.buildHash(name));
      this.watch(`apps/${name}/src`, [name]);
    }
    for (const folder of globSync('libs/*/src', { cwd: root })) this.watch(folder, names);
  }

  /** Ends the service in order. The platform's supervisor then starts it again, with the present build and the same data. */
  async restart(name: WatchedName, changedAtMs = Date.now()): Promise<void> {
    const { note, stop } = this.options;
    const old = this.processesOf(name).map(({ pid }) => pid);
    if (old.length === 0) return note(`${name} was not restarted, because the platform is not up`);
    for (const pid of old) signalIfRunning(pid, 'SIGTERM');
    for (const deadline = Date.now() + readyWithinMs; !(await this.hasReplaced(name, old)); await delay(pollMs)) {
      if (stop.aborted) return;
      if (Date.now() > deadline) return note(`${name} is not ready after ${readyWithinMs / 1_000} s: read its log`);
    }
    note(`${name} runs the new code after ${((Date.now() - changedAtMs) / 1_000).toFixed(1)} s`);
  }

  private watch(folder: string, users: readonly WatchedName[]): void {
    const { root, note, stop } = this.options;
    const onChange = (_event: string, file: string | null): void => {
      if (file !== null && !isSource(file)) return;
      for (const name of users) this.outdated.add(name);
      if (!this.isBuilding) void this.buildOutdated();
    };
    watch(path.join(root, folder), { recursive: true, signal: stop }, onChange).on('error', (error) =>
      note(`cannot watch ${folder}: ${error.message}`),
    );
  }

  private async buildOutdated(): Promise<void> {
    const changedAtMs = Date.now();
    this.isBuilding = true;
    await delay(settleMs);
    // A service that changes during its build is added again, and the loop reaches it again.
    for (const name of this.outdated) {
      this.outdated.delete(name);
      if (!(await this.build(name))) continue;
      const hash = this.buildHash(name);
      if (hash !== this.running.get(name)) void this.restart(name, changedAtMs);
      this.running.set(name, hash);
    }
    this.isBuilding = false;
  }

  /** Runs the service's `build` target without Nx, which needs longer to start than the build takes. Types are not checked. */
  private async build(name: WatchedName): Promise<boolean> {
    const { root, note, stop } = this.options;
    const args = [path.join(root, 'node_modules', '.bin', 'rolldown'), '-c', 'rolldown.config.mjs'];
    const env = { ...toolEnvironment(), APP: name };
    try {
      await promisify(execFile)(process.execPath, args, { cwd: root, env, signal: stop });
      return true;
    } catch (error) {
      const { stderr, message } = error as Error & { stderr?: string };
      const reason = (stderr || message).replaceAll(/^\s+at .*\n?/gm, '').trim(); // Without the bundler's stack.
      if (!stop.aborted) note(`${reason}\n${name} does not build, and keeps its old code`);
      return false;
    }
  }

  private buildHash(name: WatchedName): string {
    const hash = createHash('sha1');
    const cwd = path.join(this.options.root, 'dist', name);
    for (const file of globSync(['*.{js,lua,sql,html,json}', 'includes/*.lua'], { cwd }).sort())
      hash.update(readFileSync(path.join(cwd, file)));
    return hash.digest('hex');
  }

  private async hasReplaced(name: WatchedName, old: readonly number[]): Promise<boolean> {
    const processes = this.processesOf(name);
    if (processes.length === 0 || processes.some(({ pid }) => old.includes(pid))) return false;
    return (await Promise.all(processes.map(({ probe }) => probe()))).every(Boolean);
  }

  /** None if the platform has stopped. */
  private processesOf(name: WatchedName): { pid: number; probe: () => Promise<boolean> }[] {
    const run = readRunFile(this.options.runFile);
    if (!run) return [];
    const service = run.services.find((one) => one.name === name);
    if (service)
      return [{ pid: service.pid, probe: async () => (await statusOf(`${service.internalUrl}/readyz`)) === 200 }];
    // run.json has no internal address of a sandbox, so any response counts.
    return [run.sandboxPayment, ...(run.secondSandboxPayment ? [run.secondSandboxPayment] : [])].map(
      ({ pid, url }) => ({
        pid,
        probe: async () => (await statusOf(url)) !== null,
      }),
    );
  }
}

const statusOf = (url: string): Promise<number | null> =>
  fetch(url, { signal: AbortSignal.timeout(2_000) }).then(
    ({ status }) => status,
    () => null,
  );
