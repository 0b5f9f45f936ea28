import path from 'node:path';
import { pathToFileURL } from 'node:url';

import { repositoryRoot } from '@floodgate/local-platform/config.js';
import type { InfraUrls } from '@floodgate/local-platform/infra/private-infra.js';
import { MutantCopy } from '../mutants/mutant-copy.js';
import { describeMutants, evaluate, type Mutant, type TestReport } from '../mutants/mutant.js';
import type { CommandContext } from './command.js';
import { jestReport } from './jest-run.js';
import { serversAtHand, withServers } from './with-servers.js';

/**
 * Removes one guard of the code at a time, in a copy, and runs the test that must fail then. Arguments are names of mutants;
 * none means all. Exit code 0: all were killed. The last line is `N killed, N survived`. `--list` only prints the mutants.
 */
export async function mutantsCommand(context: CommandContext): Promise<number> {
  const { args, note, stop } = context;
  const all = await readMutants();
  const names = args.filter((arg) => arg !== '--list');
  if (names.length < args.length) return list(all, names, note);
  const mutants = choose(all, names);
  const copy = new MutantCopy(repositoryRoot());
  try {
    const killed = await withServers(context, serversAtHand(), async (ready) => {
      const urls = await ready();
      if (stop.aborted || !(await passUnchanged(copy, mutants, urls, context))) return 0;
      return await killAll(copy, mutants, urls, context);
    });
    note(`${killed} killed, ${mutants.length - killed} survived`);
    return killed === mutants.length && !stop.aborted ? 0 : 1;
  } finally {
    copy.remove();
  }
}

/** Imported at run time, because the table belongs to the tests and is not compiled. Node strips its types. */
async function readMutants(): Promise<readonly Mutant[]> {
  const table = pathToFileURL(path.join(repositoryRoot(), 'test/architecture/mutants/mutants.ts')).href;
  return ((await import(table)) as { mutants: readonly Mutant[] }).mutants;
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

/** The tests must pass without a mutant; otherwise their failure proves nothing. */
async function passUnchanged(
  copy: MutantCopy,
  mutants: readonly Mutant[],
  urls: InfraUrls,
  { note, stop }: CommandContext,
): Promise<boolean> {
  note(`${mutants.length} mutants; first their tests with every guard in place`);
  const report = await run(copy, mutants, urls, stop);
  const results =
    report?.testResults.flatMap((file) => file.assertionResults.map((test) => ({ ...test, file: file.name }))) ?? [];
  for (const { message, assertionResults } of report?.testResults ?? [])
    if (assertionResults.length === 0) note(message.slice(0, 2_000));
  const missing = mutants.filter(
    ({ test }) =>
      !results.some(
        ({ file, fullName, status }) => file.endsWith(test.path) && fullName.includes(test.name) && status === 'passed',
      ),
  );
  for (const { name, test } of missing) note(`${name}: "${test.name}" of ${test.path} does not pass`);
  const failed = results.filter(({ status }) => status === 'failed');
  for (const { file, fullName, failureMessages } of failed)
    note(`${path.relative(copy.root, file)}: ${fullName}\n${failureMessages.join('\n').slice(0, 2_000)}`);
  return missing.length === 0 && failed.length === 0;
}

async function killAll(
  copy: MutantCopy,
  mutants: readonly Mutant[],
  urls: InfraUrls,
  { note, stop }: CommandContext,
): Promise<number> {
  const width = Math.max(...mutants.map(({ name }) => name.length));
  let killed = 0;
  for (const mutant of mutants) {
    if (stop.aborted) break;
    const startedAt = Date.now();
    const { word, detail } = evaluate(await copy.with(mutant, () => run(copy, [mutant], urls, stop)));
    if (word === 'killed') killed++;
    const seconds = `${((Date.now() - startedAt) / 1000).toFixed(0)} s`;
    note(
      `${mutant.name.padEnd(width)}  ${word.padEnd(8)}  ${seconds.padStart(5)}  ${mutant.guard} ← ${path.basename(mutant.test.path)}: ${mutant.test.name}`,
    );
    if (word === 'broken') note(`${''.padEnd(width)}  ${detail}`);
  }
  return killed;
}

/** End-to-end tests and drills start the built services, so the copy is built first. */
async function run(
  copy: MutantCopy,
  mutants: readonly Mutant[],
  urls: InfraUrls,
  stop: AbortSignal,
): Promise<TestReport | null> {
  const needsBuild = mutants.some(({ test }) => /^test\/browser\/|\.(?:e2e|drill)-spec\.ts$/.test(test.path));
  const problem = needsBuild ? await copy.build(stop) : null;
  if (problem !== null)
    return { testResults: [{ name: copy.root, message: `the build failed: ${problem.trim()}`, assertionResults: [] }] };
  return await jestReport({
    root: copy.root,
    projects: ['unit', 'integration', 'e2e', 'e2e-own', 'drill', 'drill-main', 'drill-alone'],
    urls,
    workersMax: 1,
    stop,
    silent: true,
    patterns: [...new Set(mutants.map(({ test }) => `${escapePattern(test.path)}$`))],
    names: [...new Set(mutants.map(({ test }) => escapePattern(test.name)))],
  });
}

const escapePattern = (text: string): string => text.replaceAll(/[\\^$.*+?()[\]{}|]/g, String.raw`\$&`);
