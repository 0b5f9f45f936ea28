import { acts } from './acts/acts.js';
import type { Stage } from './caller.js';
import { killAtRandom } from './killer.js';
import type { Script } from './scripts.js';
import { planOf, shrink, type Failure } from './shrinking.js';
import { describeTally, type Reached } from './situations.js';
import { eachOf } from './waiting.js';
import { anyPlan, planOfScript, walk, type Outcome } from './walk.js';

export interface Walks {
  readonly seeds: readonly number[];
  /** Kills a service or the broker now and then. */
  readonly kills: boolean;
  /** The first failed walk stops the others. */
  readonly endsAtViolation: boolean;
  /** Walks with the feature `purge` get their purge. It waits half a minute for the archive. */
  readonly purges: boolean;
  /** How long the shortest failed walk may be shrunk. */
  readonly shrinkMs: number;
  readonly note: (line: string) => void;
}

interface Walked extends Pick<Failure, 'plan'> {
  readonly seed: number;
  readonly plans: ReturnType<typeof anyPlan>;
  outcome: Outcome;
}

/** A walk mostly waits. More at once would only make each of them slower. */
const walksAtOnce = 24;
/** A smaller walk that fails only because it has waited too briefly is no harm: it must break the same rule. */
const shrinkingPatienceMs = 12_000;

/** Walks once for each seed, and returns the timeline of each walk that has failed. */
export async function runWalks(stage: Stage, walks: Walks): Promise<string[]> {
  const { shrinkMs, note } = walks;
  const all = await walkAll(stage, walks);
  const played = all.flatMap(({ outcome }) => outcome.played);
  note(`${played.length} acts of ${new Set(played).size} kinds were played; there are ${acts.length} kinds`);
  note(describeTally(all.flatMap(({ outcome }) => outcome.reached)));
  if (!walks.endsAtViolation || !all.some(hasFailed)) {
    note('comparing with audits and the verifier');
    await eachOf(all, walksAtOnce, ({ outcome }) => outcome.prove());
  }
  const purges = walks.purges ? all.flatMap((one) => (hasFailed(one) ? [] : (one.outcome.purge ?? []))) : [];
  if (purges.length > 0) note(`purging ${purges.length} sessions`);
  // All at once, because they only wait for the archive.
  await Promise.all(purges.map((purge) => purge()));
  const failed = all.filter(hasFailed);
  const [first] = failed.toSorted((a, b) => a.outcome.played.length - b.outcome.played.length);
  if (first && shrinkMs > 0) {
    note(`${timelineOf(first)}\nshrinking this walk, for at most ${shrinkMs / 60_000} minutes`);
    const onShorter = ({ played }: Outcome): void => note(`${played.length} acts break the same rule`);
    const calm = { ...stage, patienceMs: shrinkingPatienceMs };
    first.outcome = await shrink(calm, first.plans, first, { withinMs: shrinkMs, onShorter });
  }
  // The shortest timeline comes last, where a terminal shows it.
  return failed.toSorted((a, b) => b.outcome.played.length - a.outcome.played.length).map(timelineOf);
}

/** Walks each script. The first that fails stops the others. Returns its timeline, and the situations that were reached. */
export async function runScripts(
  stage: Stage,
  scripts: readonly Script[],
): Promise<{ timelines: string[]; reached: Reached[] }> {
  const failed = new AbortController();
  const all: { name: string; outcome: Outcome }[] = [];
  await eachOf(scripts, walksAtOnce, async (script) => {
    const outcome = await walk({ ...stage, stop: failed.signal }, planOfScript(script));
    if (failed.signal.aborted) return;
    all.push({ name: script.name, outcome });
    if (hasFailed({ outcome })) failed.abort();
  });
  if (!failed.signal.aborted) await eachOf(all, walksAtOnce, ({ outcome }) => outcome.prove());
  return {
    timelines: all.filter(hasFailed).map(({ name, outcome }) => reported(name, outcome)),
    reached: all.flatMap(({ outcome }) => outcome.reached),
  };
}

async function walkAll(stage: Stage, { seeds, kills, endsAtViolation, note }: Walks): Promise<Walked[]> {
  const failed = new AbortController();
  const ended = new AbortController();
  const killing = kills && killAtRandom(stage.platform, seeds[0]!, ended.signal, note);
  const all: Walked[] = [];
  await eachOf(seeds, walksAtOnce, async (seed) => {
    const plans = anyPlan();
    const plan = await planOf(plans, seed);
    const outcome = await walk({ ...stage, stop: failed.signal }, plan.value);
    if (failed.signal.aborted) return;
    all.push({ seed, plans, plan, outcome });
    const [violation] = outcome.violations;
    note(
      `${all.length}/${seeds.length} seed ${seed}: ${outcome.played.length} acts${violation ? `, BROKEN: ${violation.message}` : ''}`,
    );
    if (violation && endsAtViolation) failed.abort();
  });
  ended.abort();
  await killing;
  return all;
}

const hasFailed = ({ outcome }: { outcome: Outcome }): boolean => outcome.violations.length > 0;

const timelineOf = ({ seed, outcome }: Walked): string =>
  reported(`seed ${seed} (npm run walk -- --seed ${seed})`, outcome);

function reported(title: string, { timeline, violations }: Outcome): string {
  const lines = [...timeline, ...violations.map(({ message }) => `BROKEN: ${message}`)];
  return [title, ...lines.map((line) => `  ${line}`)].join('\n');
}
