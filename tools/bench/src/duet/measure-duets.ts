import type { Arena, Comparison, RoundOptions } from '../comparisons/comparison.js';
import type { Measurement } from '../measurement.js';
import { playDuet } from './duet.js';
import { onOneCore, tidyUp } from './on-one-core.js';

export interface DuetOptions {
  readonly rounds: number;
  readonly options: RoundOptions;
  /** Called after each round but the warm-up, with the measurements by subject. */
  readonly eachRound: (found: ReadonlyMap<string, Measurement>) => void;
}

/**
 * Measures all rounds of a comparison with both versions at the same time. The rounds follow each other at once, because the services
 * still work for one kind of load when another has begun. An additional first round warms them up.
 */
export async function measureDuets(
  arena: Arena,
  comparison: Comparison,
  { rounds, options, eachRound }: DuetOptions,
): Promise<void> {
  const versions = [arena, arena.other].flatMap((version) => version?.floodgate ?? []);
  const measureRound = async (): Promise<Map<string, Measurement>> => {
    const found = new Map<string, Measurement>();
    for (const { subject, other } of comparison.versions ?? []) {
      const [ours, others] = await playDuet(
        [subject, other],
        (name, duet) => comparison.measure(arena, name, { ...options, duet }),
        options.signal,
      );
      options.signal.throwIfAborted();
      found.set(subject, ours!).set(other, others!);
      await Promise.all(versions.map(tidyUp));
    }
    return found;
  };
  await onOneCore(versions, async () => {
    for (const [name, { audit = 'clean' }] of await measureRound())
      if (audit !== 'clean') throw new Error(`after the warm-up, the audit of ${name} is ${audit}`);
    for (let round = 0; round < rounds; round++) eachRound(await measureRound());
  });
}
