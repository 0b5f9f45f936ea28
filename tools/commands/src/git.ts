import { execFileSync } from 'node:child_process';

/** The names of all files in the whole history take a few megabytes. */
const outputMaxBytes = 2 ** 28;

/** Runs git in a clone. @returns what it prints, without the last line break */
export const gitOutput = (root: string, args: readonly string[]): string =>
  execFileSync('git', args, { cwd: root, encoding: 'utf8', maxBuffer: outputMaxBytes }).trimEnd();

/** The short hash of the clone's commit, with `-dirty` if tracked files have changed. */
export const currentCommit = (root: string): string =>
  gitOutput(root, ['describe', '--always', '--dirty', '--exclude=*']);
