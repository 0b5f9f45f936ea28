import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { repositoryRoot } from '../../../tools/local-platform/src/config.js';

const endOfBlock = '--- end of block ---';

/**
 * The platform runs already, so `npm` only prints its arguments. `npx` starts the command directly, to save CPU time. A script is
 * faster than a reader, so the audit, which may come too early, is repeated, as the page advises.
 */
const prelude = `
exec 2>&1
npm() { echo "npm $*"; }
npx() {
  local program=tools/$1.mjs; shift
  case "$1 $2" in
    'audit '*) for _ in {1..40}; do node "$program" "$@" && return; sleep 1; done; return 1 ;;
    *) node "$program" "$@" ;;
  esac
}
`;

/** The one terminal of the tutorial's reader. It keeps variables and functions from block to block. */
export class ReaderShell {
  private readonly shell;
  private readonly lines: AsyncIterator<string>;

  /** @param folder has the platform's `run.json` */
  constructor(folder: string) {
    const env = { PATH: process.env['PATH'], FLOODGATE_DATA: folder, TMPDIR: folder };
    this.shell = spawn('bash', ['-euo', 'pipefail'], { cwd: repositoryRoot(), env });
    this.lines = createInterface({ input: this.shell.stdout })[Symbol.asyncIterator]();
    this.shell.stdin.write(prelude);
  }

  /** @returns the output. @throws if a command fails */
  async run(commands: string): Promise<string> {
    this.shell.stdin.write(`{\n${commands}} < /dev/null\necho '${endOfBlock}'\n`);
    const output: string[] = [];
    for (;;) {
      const line = await this.lines.next();
      if (line.done) throw new Error(`the tutorial stopped at:\n${commands}after this output:\n${output.join('\n')}`);
      if (line.value === endOfBlock) return output.join('\n').trim();
      output.push(line.value);
    }
  }

  stop(): void {
    this.shell.kill();
  }
}
