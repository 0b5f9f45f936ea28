import * as fc from 'fast-check';
import type { Stage } from './caller.js';
import { stepsMin, walk, type Outcome, type Plan } from './walk.js';

// `fc.assert` tries one smaller plan after another. A walk waits for many seconds, so this file tries several at once.

const triesAtOnce = 12;

/** A plan, and what `shrink` needs to know about it. */
interface Drawn {
  readonly value: Plan;
  readonly context: unknown;
}

/** Reads the value only once. Each further read returns a copy, of which fast-check would not learn which steps were played. */
const drawn = ({ value, context }: fc.Value<Plan>): Drawn => ({ value, context });

/** Returns long plans with their context, which `fc.sample` would drop. */
class WithContext extends fc.Arbitrary<Drawn> {
  constructor(private readonly plans: fc.Arbitrary<Plan>) {
    super();
  }

  generate(random: fc.Random): fc.Value<Drawn> {
    for (;;) {
      const plan = drawn(this.plans.generate(random, undefined));
      if ([...plan.value[1]].length >= stepsMin) return new fc.Value(plan, undefined);
    }
  }

  canShrinkWithoutContext(_value: unknown): _value is Drawn {
    return false;
  }

  shrink(): IteratorObject<fc.Value<Drawn>> {
    return [].values();
  }
}

export const planOf = async (plans: fc.Arbitrary<Plan>, seed: number): Promise<Drawn> =>
  (await fc.sample(new WithContext(plans), { seed, numRuns: 1 }))[0]!;

export interface Failure {
  readonly plan: Drawn;
  readonly outcome: Outcome;
}

/** Looks for a shorter walk that breaks the same rule, until there is none or the time is over. */
export async function shrink(
  stage: Stage,
  plans: fc.Arbitrary<Plan>,
  failure: Failure,
  { withinMs, onShorter }: { withinMs: number; onShorter: (outcome: Outcome) => void },
): Promise<Outcome> {
  const { rule } = failure.outcome.violations[0]!;
  const smallerThan = ({ plan }: Failure) => plans.shrink(plan.value, plan.context);
  let best = failure;
  let candidates = smallerThan(best);
  for (const endMs = Date.now() + withinMs; Date.now() < endMs;) {
    const some = Array.from({ length: triesAtOnce }, () => candidates.next()).flatMap((next) =>
      next.done ? [] : [drawn(next.value)],
    );
    if (some.length === 0) break;
    const tried = await Promise.all(some.map(async (plan) => ({ plan, outcome: await walk(stage, plan.value) })));
    await Promise.all(tried.map(({ outcome }) => outcome.prove()));
    const [shortest] = tried
      .filter(
        ({ outcome }) => outcome.violations[0]?.rule === rule && outcome.played.length <= best.outcome.played.length,
      )
      .toSorted((a, b) => a.outcome.played.length - b.outcome.played.length);
    if (!shortest) continue;
    if (shortest.outcome.played.length < best.outcome.played.length) onShorter(shortest.outcome);
    best = shortest;
    candidates = smallerThan(best);
  }
  return best.outcome;
}
