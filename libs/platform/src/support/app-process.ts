import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { eventually } from './eventually.js';
import { freePort } from './ports.js';

const root = path.resolve(import.meta.dirname, '../../../..');
const rolldown = path.join(root, 'node_modules/rolldown/bin/cli.mjs');

/** A complete app in a process of its own, for tests that kill it or use it over the network. */
export class AppProcess {
  private child: ChildProcess | undefined;
  private output = '';

  private constructor(
    private readonly folder: string,
    private readonly env: Record<string, string>,
    readonly internalUrl: string,
  ) {}

  /** Builds the app, starts it, and waits until it is ready. `env` needs no INTERNAL_PORT and LOG_LEVEL. */
  static async start(app: string, env: Record<string, string>): Promise<AppProcess> {
    // Its own folder, so that test files can build at the same time. Inside the repository, so that its packages are found.
    await mkdir(path.join(root, 'dist'), { recursive: true });
    const folder = await mkdtemp(path.join(root, 'dist', `test-${app}-`));
    await promisify(execFile)(process.execPath, [rolldown, '-c', 'rolldown.config.mjs'], {
      cwd: root,
      env: { ...process.env, APP: app, BUILD_DIR: folder, NODE_OPTIONS: '' },
    });
    const internalPort = await freePort();
    const running = new AppProcess(
      folder,
      { LOG_LEVEL: 'warn', ...env, INTERNAL_PORT: String(internalPort) },
      `http://${env['INTERNAL_HOST'] === '::1' ? '[::1]' : '127.0.0.1'}:${internalPort}`,
    );
    try {
      await running.restart();
    } catch (error) {
      await running.stop();
      throw error;
    }
    return running;
  }

  /**
   * Starts it (again) on the same ports and files, and waits until it is ready.
   * @param changes of its environment, kept for later restarts
   */
  async restart(changes: Record<string, string> = {}): Promise<void> {
    Object.assign(this.env, changes);
    this.output = '';
    const child = spawn(process.execPath, [path.join(this.folder, 'main.js')], {
      cwd: tmpdir(),
      env: { PATH: process.env.PATH, ...this.env },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    this.child = child;
    for (const stream of [child.stdout, child.stderr])
      stream?.on('data', (data: Buffer) => {
        this.output = `${this.output}${data.toString()}`.slice(-10_000);
      });
    await eventually(async () => {
      if (child.exitCode !== null) throw new Error(`it ended with ${child.exitCode}: ${this.output}`);
      const response = await fetch(`${this.internalUrl}/readyz`);
      if (!response.ok) throw new Error(`not ready: ${await response.text()}`);
    }, 90_000);
  }

  /** The last 10,000 characters of its output since the last start. */
  get log(): string {
    return this.output;
  }

  /** @returns the exit code; null if the signal ended it */
  async kill(signal: 'SIGKILL' | 'SIGTERM'): Promise<number | null> {
    const child = this.child;
    if (!child || child.exitCode !== null || child.signalCode !== null) return child?.exitCode ?? null;
    const exit = once(child, 'exit');
    child.kill(signal);
    const [code] = (await exit) as [number | null];
    return code;
  }

  /** Kills it and removes the build. */
  async stop(): Promise<void> {
    await this.kill('SIGKILL');
    await rm(this.folder, { recursive: true, force: true });
  }
}
