import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { loadToolsConfig, repositoryRoot } from '../../../tools/local-platform/src/config.js';
import { canInstall, install } from '../../../tools/local-platform/src/infra/apt.js';
import { findBinary } from '../../../tools/local-platform/src/process/find-binary.js';
import type { RunFile } from '../../../tools/local-platform/src/supervisor/run-file.js';

export interface Ran {
  readonly exit: number;
  /** Standard output, without spaces at the ends of lines. */
  readonly out: string;
  readonly err: string;
}

/** If a command takes longer, it hangs. Commands in runbooks need their own time-outs. */
const commandWithinMs = 60_000;

/**
 * A shell with the variables from the first code block of docs/runbooks/README.md.
 * `npx floodgate` runs the command that was built in this repository.
 */
export class Terminal {
  /** The variables are set only once, because that takes longer than most commands. */
  private variables: Promise<NodeJS.ProcessEnv> | undefined;

  /** @param dir the working folder, in which `.floodgate/run.json` is written */
  constructor(
    private readonly dir: string,
    private readonly run: () => RunFile,
  ) {}

  async type(command: string): Promise<Ran> {
    const folder = path.join(this.dir, '.floodgate');
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    writeFileSync(path.join(folder, 'run.json'), JSON.stringify(this.run()), { mode: 0o600 });
    this.variables ??= this.readVariables();
    const npx = `npx() { shift; '${process.execPath}' '${path.join(repositoryRoot(), 'apps/cli/bin/floodgate.mjs')}' "$@"; }`;
    return this.bash(`${npx}\n${command}`, await this.variables);
  }

  private async readVariables(): Promise<NodeJS.ProcessEnv> {
    const page = readFileSync(path.join(repositoryRoot(), 'docs/runbooks/README.md'), 'utf8');
    const [, commands] = /```sh\n([^]*?)```/.exec(page)!;
    const { out } = await this.bash(`set -a\n${commands}\njq -n env`, process.env);
    return JSON.parse(out) as NodeJS.ProcessEnv;
  }

  private bash(script: string, env: NodeJS.ProcessEnv): Promise<Ran> {
    const options = { cwd: this.dir, env, timeout: commandWithinMs, encoding: 'utf8' } as const;
    return new Promise((resolve) => {
      execFile('bash', ['-c', script], options, (error, out, err) => {
        const exit = error === null ? 0 : typeof error.code === 'number' ? error.code : -1;
        resolve({ exit, out: out.replaceAll(/[ \t]+$/gm, '').trimEnd(), err: err.trimEnd() });
      });
    });
  }
}

/** Installs the programs that runbook commands need. The Debian packages have the same names as the programs. */
export async function provideShellTools(logDir: string): Promise<void> {
  const missing = ['curl', 'jq'].filter((name) => findBinary(loadToolsConfig().PATH, name) === undefined);
  if (missing.length === 0) return;
  if (!canInstall()) throw new Error(`missing on this machine: ${missing.join(' and ')}`);
  mkdirSync(logDir, { recursive: true });
  const logName = path.join(logDir, 'apt.log');
  await install(missing, logName);
}
