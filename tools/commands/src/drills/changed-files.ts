import { gitOutput } from '../git.js';

/**
 * The files that have changed since the last version's tag, the most recently changed first. Each list has the files of one
 * commit, and the first has those that are not committed. Without a tag, the whole history counts.
 */
export function changesSinceRelease(root: string): string[][] {
  const git = (...args: string[]): string => gitOutput(root, ['-c', 'core.quotePath=false', ...args]);
  const [tag] = linesOf(git('tag', '--list', 'v[0-9]*', '--merged', 'HEAD', '--sort=-version:refname'));
  const uncommitted = `${git('diff', '--name-only', 'HEAD')}\n${git('ls-files', '--others', '--exclude-standard')}`;
  const log = git('log', '--name-only', '--no-renames', '--format=%x00', tag ? `${tag}..HEAD` : 'HEAD');
  return [uncommitted, ...log.split('\0').slice(1)].map(linesOf);
}

const linesOf = (text: string): string[] => text.split('\n').filter((line) => line !== '');
