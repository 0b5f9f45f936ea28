import type { Refusal, Result } from '@floodgate/client';

/**
 * Calls `look` now, and again after each pause that it returns, with up to a half added at random. A hidden page waits, and looks when
 * it is shown again or the network returns.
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
  addEventListener('online', runIfShown, { signal });
  void run();
  return () => {
    stopped.abort();
    clearTimeout(timer);
  };
}

/** The pause after so many failures in a row. It grows, so that open pages do not keep a platform from recovering. */
export const pauseAfter = (failures: number, { retryAfterMs = 0 }: Refusal): number =>
  Math.max(retryAfterMs, Math.min(500 * 2 ** failures, 10_000));

/** Sends a request until it succeeds, or is refused for good. @returns stop */
export function untilAnswered<T>(
  send: () => Promise<Result<T>>,
  onResponse: (response: Result<T>) => void,
): () => void {
  let failures = 0;
  const stop = pollList(async (signal) => {
    const response = await send();
    if (!signal.aborted) onResponse(response);
    if (!response.ok && !isFinal(response)) return pauseAfter(++failures, response);
    stop();
    return 0;
  });
  return stop;
}

export const isFinal = ({ status }: Refusal): boolean => status >= 400 && status <= 404;
