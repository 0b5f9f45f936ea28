import type { Shutdown } from '@floodgate/platform';

/**
 * Runs the work now, and again after the pause that it returns, until the gateway drains. Unlike with a `@Job`, the
 * shutdown does not wait for the work: it only fills the gateway's memory.
 */
export function repeat(shutdown: Shutdown, name: string, work: () => Promise<{ pauseMs: number }>): void {
  let timer: NodeJS.Timeout | undefined;
  let isStopped = false;
  shutdown.onDrain(name, () => {
    isStopped = true;
    clearTimeout(timer);
  });
  const run = async (): Promise<void> => {
    const { pauseMs } = await work();
    if (!isStopped) timer = setTimeout(() => void run(), pauseMs).unref();
  };
  void run();
}
