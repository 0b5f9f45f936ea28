/** A possible next step. */
export interface Step<S> {
  /** In words, because a counter-example is a list of these names. */
  readonly name: string;
  readonly to: S;
  /** `may`: a buyer's choice or a fault. A step without `kind` happens in the end if no other does. */
  readonly kind?: 'may';
}

/** A protocol as states and steps. A step does not change a state, but returns a new one. */
export interface Model<S> {
  readonly start: S;
  readonly steps: (state: S) => Step<S>[];
  /** States with the same key are explored once, such as two states that differ only in the order of equal buyers. */
  readonly keyOf: (state: S) => string;
  /** The promise that this state breaks, or null. `settled`: no step is left but those that may happen. */
  readonly broken: (state: S, settled: boolean) => string | null;
}

export interface Exploration {
  readonly states: number;
  /** Must be above 0: some promises are checked only in settled states. */
  readonly settled: number;
  /** The broken promise with the fewest steps to it; null if every reachable state keeps all promises. */
  readonly broken: { readonly promise: string; readonly trace: readonly string[] } | null;
}

interface Reached<S> {
  readonly state: S;
  readonly from: Reached<S> | null;
  readonly by: string;
}

/**
 * Visits every reachable state, breadth first.
 * @throws Error after `statesMax` states, because an incomplete exploration proves nothing
 */
export function explore<S>(model: Model<S>, statesMax = 3_000_000): Exploration {
  const seen = new Set([model.keyOf(model.start)]);
  let settledStates = 0;
  let states = 0;
  for (let frontier: Reached<S>[] = [{ state: model.start, from: null, by: '' }]; frontier.length > 0;) {
    const next: Reached<S>[] = [];
    for (const reached of frontier) {
      states++;
      const steps = model.steps(reached.state);
      const settled = steps.every(({ kind }) => kind === 'may');
      if (settled) settledStates++;
      const promise = model.broken(reached.state, settled);
      if (promise !== null) return { states, settled: settledStates, broken: { promise, trace: traceOf(reached) } };
      for (const { name, to } of steps) {
        const key = model.keyOf(to);
        if (seen.has(key)) continue;
        seen.add(key);
        next.push({ state: to, from: reached, by: name });
      }
      if (seen.size > statesMax) throw new Error(`more than ${statesMax} states`);
    }
    frontier = next;
  }
  return { states, settled: settledStates, broken: null };
}

function traceOf<S>(last: Reached<S>): string[] {
  const trace: string[] = [];
  for (let at: Reached<S> = last; at.from; at = at.from) trace.unshift(at.by);
  return trace;
}
