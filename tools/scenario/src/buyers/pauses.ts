/**
 * Sleeps that all end when the run is stopped. An AbortSignal would need a listener per sleeping buyer, and search thousands of
 * listeners to remove one.
 */
export class Pauses {
  /** For each sleep, the function that ends it. */
  private readonly waiting = new Set<() => void>();
  private over = false;

  /** True once the run was stopped. Loops must check this. */
  get stopped(): boolean {
    return this.over;
  }

  sleep(ms: number): Promise<void> {
    if (this.over) return Promise.resolve();
    return new Promise((resolve) => {
      const wake = (): void => {
        clearTimeout(timer);
        this.waiting.delete(wake);
        resolve();
      };
      const timer = setTimeout(wake, Math.max(0, ms));
      this.waiting.add(wake);
    });
  }

  /** Reads until the value passes the test, the time is over, or the run is stopped. @returns the last value */
  async poll<T>(
    read: () => T | Promise<T>,
    isReached: (value: T) => boolean,
    { everyMs, withinMs = Infinity }: { everyMs: number; withinMs?: number },
  ): Promise<T> {
    for (const untilMs = Date.now() + withinMs; ; await this.sleep(everyMs)) {
      const value = await read();
      if (isReached(value) || this.over || Date.now() > untilMs) return value;
    }
  }

  stop(): void {
    this.over = true;
    for (const wake of this.waiting) wake();
  }
}
