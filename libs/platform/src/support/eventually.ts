/** A failed assertion costs a millisecond or more, so the pause grows with the time that has passed. */
const pauseMs = (waitedMs: number): number => Math.min(100, Math.max(10, waitedMs / 5));

/** Repeats an assertion until it passes. After the given time, throws its last error. */
export async function eventually<T>(assertion: () => T | Promise<T>, withinMs = 30_000): Promise<T> {
  for (const start = performance.now(); ;) {
    try {
      return await assertion();
    } catch (error) {
      const waitedMs = performance.now() - start;
      if (waitedMs > withinMs) throw error;
      await new Promise((resolve) => {
        setTimeout(resolve, pauseMs(waitedMs));
      });
    }
  }
}

/** A promise that the test resolves. */
export function gate(): { opened: Promise<void>; open: () => void } {
  const { promise: opened, resolve: open } = Promise.withResolvers<void>();
  return { opened, open };
}

/** A signal that never aborts, for tests that call the method of a job themselves. */
export const neverStopping: AbortSignal = new AbortController().signal;
