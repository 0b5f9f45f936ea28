import type { InfraUrls } from '@floodgate/local-platform/infra/private-infra.js';
import { LastingJest } from './lasting-jest.js';
import { MutantCopy } from './mutant-copy.js';
import { evaluate, levelOf, whyNotPassed, type Mutant, type TestReport, type Verdict } from './mutant.js';

export interface TrialOptions {
  /** The clone. It is copied, and never changed. */
  readonly root: string;
  readonly urls: InfraUrls;
  readonly stop: AbortSignal;
  readonly onVerdict: (mutant: Mutant, verdict: Verdict, seconds: number) => void;
}

/** More than the cores of a small machine, because a test that fails has often waited long for its condition. */
const copiesMax = { sources: 4, platforms: 2 };

/** Tries each mutant. Several copies of the sources work at the same time, each on the mutants of one test file. */
export async function tryMutants(mutants: readonly Mutant[], options: TrialOptions): Promise<void> {
  const files = [...Map.groupBy(mutants, ({ test }) => test.path).values()].sort((a, b) => b.length - a.length);
  const { sources = [], platforms = [] } = Object.groupBy(files, ([first]) =>
    levelOf(first!) === 'platform' ? 'platforms' : 'sources',
  );
  await inCopies(sources, copiesMax.sources, options);
  await inCopies(platforms, copiesMax.platforms, options);
}

async function inCopies(files: Mutant[][], count: number, options: TrialOptions): Promise<void> {
  const { root, urls, stop } = options;
  const work = async (): Promise<void> => {
    const copy = new MutantCopy(root);
    const jest = new LastingJest(copy.root, urls, stop);
    try {
      while (files.length > 0 && !stop.aborted) await tryFile(files.shift()!, copy, jest, options);
    } finally {
      jest.end();
      copy.remove();
    }
  };
  await Promise.all(Array.from({ length: Math.min(count, files.length) }, work));
}

async function tryFile(
  mutants: readonly Mutant[],
  copy: MutantCopy,
  jest: LastingJest,
  { stop, onVerdict }: TrialOptions,
): Promise<void> {
  const run = async (some: readonly Mutant[]): Promise<TestReport | null> => {
    const problem = levelOf(some[0]!) === 'platform' ? await copy.build(stop) : null;
    if (problem === null)
      return await jest.run(
        some[0]!.test.path,
        some.map(({ test }) => test.name),
      );
    return { testResults: [{ name: copy.root, message: `the build failed: ${problem.trim()}`, assertionResults: [] }] };
  };
  // A test must pass with every guard in place. Otherwise its failure proves nothing.
  const unchanged = await run(mutants);
  for (const mutant of mutants) {
    const startedAtMs = Date.now();
    const detail = whyNotPassed(unchanged, mutant);
    const verdict: Verdict =
      detail === null ? evaluate(await copy.with(mutant, () => run([mutant]))) : { word: 'broken', detail };
    if (stop.aborted) return;
    onVerdict(mutant, verdict, Math.round((Date.now() - startedAtMs) / 1_000));
    // A test that did not reach its end may have left connections and timers, which would disturb the next one.
    if (verdict.word === 'broken') jest.end();
  }
}
