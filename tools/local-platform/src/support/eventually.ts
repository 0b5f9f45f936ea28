/** Pauses grow with the time of waiting, because asking 40 times a second for a minute takes the CPU from the work that is awaited. */
const pauseMs = (waitedMs: number): number => Math.min(Math.max(25, waitedMs / 20), 400);

/**
 * Repeats an assertion until it succeeds, and returns its result. After `timeoutMs` it throws the last error.
 * Tests use it for all waiting, because it ends as soon as the condition is true, and otherwise shows what was wrong.
 */
export async function eventually<T>(
  assertion: () => T | Promise<T>,
  { timeoutMs = 30_000 }: { timeoutMs?: number } = {},
): Promise<T> {
  const startedAtMs = performance.now();
  for (;;) {
    try {
      return await assertion();
    } catch (error) {
      const waitedMs = performance.now() - startedAtMs;
      if (waitedMs > timeoutMs) throw error;
      await new Promise((resolve) => {
        setTimeout(resolve, pauseMs(waitedMs));
      });
    }
  }
}
