import { useLayoutEffect, useState } from 'preact/hooks';

/** The pauses between tries. The last one repeats. */
const pausesMs = [200, 1_000, 2_000, 3_000];
/** One lost request is usual on a phone, and no news. */
const silentTries = 2;

const missing = new Set<object>();
const listeners = new Set<() => void>();
const changed = (): void => listeners.forEach((listener) => listener());

/** A script that loads after the first one. It is asked for until it arrives. */
export interface LaterScript<Exports> {
  load: () => Promise<Exports>;
  /** A hook. Null until the script has arrived. */
  use: (isNeeded?: boolean) => Exports | null;
}

export function laterScript<Exports>(request: () => Promise<Exports>): LaterScript<Exports> {
  let loaded: Exports | null = null;
  let loading: Promise<Exports> | undefined;
  async function untilLoaded(): Promise<Exports> {
    for (let tries = 0; ; tries++) {
      loaded = await request().catch(() => null);
      if (loaded) missing.delete(request);
      else if (tries + 1 >= silentTries) missing.add(request);
      changed();
      if (loaded) return loaded;
      await pauseOrOnline(pausesMs[tries] ?? pausesMs.at(-1)!);
    }
  }
  const load = (): Promise<Exports> => (loading ??= untilLoaded());
  function use(isNeeded = true): Exports | null {
    useChanges();
    if (isNeeded) void load();
    return loaded;
  }
  return { load, use };
}

/** Whether a script has failed again and again. */
export function useIsScriptMissing(): boolean {
  useChanges();
  return missing.size > 0;
}

function useChanges(): void {
  const [, setChanges] = useState(0);
  useLayoutEffect(() => {
    const listener = (): void => setChanges((count) => count + 1);
    listeners.add(listener);
    return () => void listeners.delete(listener);
  }, []);
}

const pauseOrOnline = (ms: number): Promise<unknown> =>
  new Promise((resolve) => {
    setTimeout(resolve, ms);
    addEventListener('online', resolve, { signal: AbortSignal.timeout(ms) });
  });
