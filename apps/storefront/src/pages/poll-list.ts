/**
 * Calls `look` now, and again after each pause that it returns, with up to a half added at random. A hidden page waits, and looks when
 * it is shown again.
 * @returns stop
 */
export function pollList(look: (signal: AbortSignal) => Promise<number>): () => void {
  const stopped = new AbortController();
  const { signal } = stopped;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const run = async (): Promise<void> => {
    const pauseMs = await look(signal);
    clearTimeout(timer);
    if (!signal.aborted) timer = setTimeout(runIfShown, pauseMs * (1 + Math.random() / 2));
  };
  const runIfShown = (): void => void (document.hidden || run());
  document.addEventListener('visibilitychange', runIfShown, { signal });
  void run();
  return () => {
    stopped.abort();
    clearTimeout(timer);
  };
}
