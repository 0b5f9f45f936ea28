import path from 'node:path';

import { repositoryRoot } from '@floodgate/local-platform/config.js';
import { readMutants } from '../mutants/mutant-table.js';
import { describeMutants, type Mutant, type Verdict } from '../mutants/mutant.js';
import { tryMutants } from '../mutants/try-mutants.js';
import type { CommandContext } from './command.js';
import { serversAtHand, withServers } from './with-servers.js';

/**
 * Removes one guard after another from a copy of the code, and runs the test that must then fail. With arguments: only
 * the mutants of these names. The last line is `N killed, N survived`, and `N broken` if some could not be tried.
 * `--list` only prints the mutants.
 */
export async function mutantsCommand(context: CommandContext): Promise<number> {
  const { args, note, stop } = context;
  const root = repositoryRoot();
  const all = await readMutants(root);
  const names = args.filter((arg) => arg !== '--list');
  if (names.length < args.length) return list(all, names, note);
  const mutants = choose(all, names);
  const width = Math.max(...mutants.map(({ name }) => name.length));
  const words: Verdict['word'][] = [];
  const onVerdict = ({ name, guard, test }: Mutant, { word, detail }: Verdict, seconds: number): void => {
    const progress = `${words.push(word)}/${mutants.length}`.padStart(7);
    const time = `${seconds} s`.padStart(5);
    note(
      `${name.padEnd(width)}  ${word.padEnd(8)}  ${time}  ${progress}  ${guard} ← ${path.basename(test.path)}: ${test.name}`,
    );
    if (word === 'broken') note(`${''.padEnd(width)}  ${detail}`);
  };
  note(`${mutants.length} mutants; the tests of each file first run with every guard in place`);
  await withServers(context, serversAtHand(), async (ready) =>
    tryMutants(mutants, { root, urls: await ready(), stop, onVerdict }),
  );
  const count = (wanted: Verdict['word']): number => words.filter((word) => word === wanted).length;
  if (words.length < mutants.length) note(`interrupted: ${mutants.length - words.length} mutants were not tried`);
  const broken = count('broken') > 0 ? `, ${count('broken')} broken` : '';
  note(`${count('killed')} killed, ${count('survived')} survived${broken}`);
  return count('killed') === mutants.length ? 0 : 1;
}

function list(mutants: readonly Mutant[], words: readonly string[], note: CommandContext['note']): number {
  const texts = describeMutants(mutants, words);
  if (texts.length === 0) throw new Error(`no mutant contains "${words.join('" and "')}"`);
  for (const text of texts) note(`${text}\n`);
  note(words.length === 0 ? `${texts.length} mutants` : `${texts.length} of ${mutants.length} mutants`);
  return 0;
}

function choose(mutants: readonly Mutant[], names: readonly string[]): readonly Mutant[] {
  const unknown = names.filter((name) => !mutants.some((mutant) => mutant.name === name));
  if (unknown.length > 0)
    throw new Error(
      `there is no mutant ${unknown.join(', ')}: npm run mutants -- --list shows all, with what they remove`,
    );
  return names.length === 0 ? mutants : mutants.filter(({ name }) => names.includes(name));
}
