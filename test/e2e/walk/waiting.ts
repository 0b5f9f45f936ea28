import { setTimeout as pause } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';

/** The platform has broken a rule. Shrinking keeps a shorter walk only if it breaks the same rule. */
export class Violation extends Error {
  constructor(
    readonly rule: string,
    detail: string,
  ) {
    super(`${rule}: ${detail}`);
  }
}

/** A difference that may still disappear, because the services work in the background. */
export class NotYet extends Violation {}

export function demand(isTrue: boolean, rule: string, detail: string): void {
  if (!isTrue) throw new Violation(rule, detail);
}

export function awaited(isTrue: boolean, rule: string, detail: string): void {
  if (!isTrue) throw new NotYet(rule, detail);
}

export function same(rule: string, subject: string, shown: unknown, recorded: unknown): void {
  const detail = `${subject}: the platform has ${JSON.stringify(shown)}, the books have ${JSON.stringify(recorded)}`;
  awaited(isDeepStrictEqual(shown, recorded), rule, detail);
}

/**
 * Repeats `look` while it throws {@link NotYet}. Unlike `eventually`, it ends at once at any other violation, and it asks less often,
 * because dozens of walks wait at the same time.
 */
export async function until<T>(patienceMs: number, look: () => Promise<T>): Promise<T> {
  const startedAtMs = performance.now();
  for (;;) {
    try {
      return await look();
    } catch (error) {
      const waitedMs = performance.now() - startedAtMs;
      if (!(error instanceof NotYet) || waitedMs > patienceMs) throw error;
      await pause(Math.min(150 + waitedMs / 3, 2_000));
    }
  }
}

export async function eachOf<T>(
  values: readonly T[],
  atOnce: number,
  work: (value: T) => Promise<void>,
): Promise<void> {
  const waiting = values.values();
  await Promise.all(
    Array.from({ length: atOnce }, async () => {
      for (const value of waiting) await work(value);
    }),
  );
}
