import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';

import type { InfraUrls } from '@floodgate/local-platform/infra/private-infra.js';
import { signalIfRunning } from '@floodgate/local-platform/process/owned-process.js';
import { jestEnvironment } from '../commands/jest-run.js';
import type { TestReport } from './mutant.js';

/**
 * Jest never frees the modules of a finished test file, so a process that has grown to this size is replaced. In a larger one, garbage
 * collection stops the tested service for over a second, and its requests can time out.
 */
const memoryMaxBytes = 0.75e9;

/**
 * A process that runs one test file after another, also if the sources change between them. A new process needs about ten
 * times as long to start Jest and load the packages as most tests need to run.
 */
export class LastingJest {
  private child: ChildProcess | null = null;

  constructor(
    private readonly root: string,
    private readonly urls: InfraUrls,
    private readonly stop: AbortSignal,
  ) {
    stop.addEventListener('abort', () => this.end(), { once: true });
  }

  /**
   * Runs the tests of a file whose full names contain one of the texts.
   * @returns null if the process has ended without a report
   */
  async run(file: string, names: readonly string[]): Promise<TestReport | null> {
    if (this.stop.aborted) return null;
    const outputFile = path.join(this.root, 'dist', 'report.json');
    rmSync(outputFile, { force: true });
    if (!this.child?.connected) this.child = this.start();
    const { child } = this;
    const testNamePattern = names.map((name) => RegExp.escape(name)).join('|');
    child.send(['run', { file, testNamePattern, outputFile }]);
    const listening = new AbortController();
    const { signal } = listening;
    const memoryBytes = await Promise.race([
      once(child, 'message', { signal }).then(([bytes]) => bytes as number),
      once(child, 'exit', { signal }).then(() => Infinity),
    ]).finally(() => listening.abort());
    if (memoryBytes > memoryMaxBytes) this.end();
    return existsSync(outputFile) ? (JSON.parse(readFileSync(outputFile, 'utf8')) as TestReport) : null;
  }

  /** Platforms that its tests have started end with it. */
  end(): void {
    if (this.child?.pid !== undefined) signalIfRunning(-this.child.pid, 'SIGKILL');
    this.child = null;
  }

  private start(): ChildProcess {
    const script = path.join(this.root, 'test', 'support', 'jest', 'lasting-jest.mjs');
    const env = jestEnvironment(this.urls);
    return fork(script, { cwd: this.root, env, detached: true, stdio: ['ignore', 'ignore', 'ignore', 'ipc'] });
  }
}
