import { backOffMs, type Refusal, type Result } from '@floodgate/client';

/**
 * Calls `look` now, and again after each pause that it returns, with up to a half added at random. A hidden page waits, and looks when
 * it is shown again or the network returns.
 * @param look returns the pause, or the refusal of a request that should be repeated soon
 * @returns stop
 */
export function pollList(look: (signal: AbortSignal) => Promise<number | Refusal>): () => void {
  const stopped = new AbortController();
  const { signal } = stopped;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const run = async (failures: number): Promise<void> => {
    const next = await look(signal);
    const hasFailed = typeof next !== 'number';
    const pauseMs = hasFailed ? pauseAfter(failures + 1, next) : next;
    const again = (): void => runIfShown(hasFailed ? failures + 1 : 0);
    clearTimeout(timer);
    if (!signal.aborted) timer = setTimeout(again, pauseMs * (1 + Math.random() / 2));
  };
  const runIfShown = (failures: number): void => void (document.hidden || run(failures));
  // Failures without a network say nothing about the platform, so they no longer count.
  const wake = (): void => runIfShown(0);
  document.addEventListener('visibilitychange', wake, { signal });
  addEventListener('online', wake, { signal });
  void run(0);
  return () => {
    stopped.abort();
    clearTimeout(timer);
  };
}

/** The pause after so many failures in a row. It grows, so that open pages do not keep a platform from recovering. */
const pauseAfter = (failures: number, { retryAfterMs = 0 }: Refusal): number =>
  Math.max(retryAfterMs, backOffMs(failures, 500, 10_000));

/** Sends a request until it succeeds, or is refused for good. @returns stop */
export function untilAnswered<T>(
  send: () => Promise<Result<T>>,
  onResponse: (response: Result<T>) => void,
): () => void {
  const stop = pollList(async (signal) => {
    const response = await send();
    if (!signal.aborted) onResponse(response);
    if (!response.ok && !isFinal(response)) return response;
    stop();
    return 0;
  });
  return stop;
}

export const isFinal = ({ status }: Refusal): boolean => status >= 400 && status <= 404;
