/** A tab that waits for a lock asks its holder this often. Hidden tabs answer at once: browsers slow their timers, but not messages. */
const askMs = 700;
/** After so many questions without an answer, the holder counts as frozen. */
const silencesMax = 3;

/**
 * Runs `work` under a Web Lock. Phones freeze tabs in the background, and a frozen tab keeps its locks. So a waiting tab breaks the lock
 * of a holder that does not answer.
 * @returns the work, which may still run if its lock was broken. Null: the signal has aborted the waiting, or the browser refuses locks
 */
export async function underLock<T>(
  name: string,
  work: () => Promise<T>,
  signal: AbortSignal | undefined,
): Promise<{ result: Promise<T> } | null> {
  const { locks } = navigator;
  const channel = new BroadcastChannel(`lock ${name}`);
  let started: { result: Promise<T> } | null = null;
  let silences = 0;
  channel.addEventListener('message', ({ data }) => {
    if (data === 'answer') silences = 0;
    else if (started) channel.postMessage('answer');
  });
  const asking = setInterval(() => {
    if (silences++ < silencesMax) return channel.postMessage('question');
    silences = 0;
    // The other waiting tabs must not break the lock of its next holder.
    channel.postMessage('answer');
    locks.request(name, { steal: true }, () => {}).catch(() => {});
  }, askMs);
  const start = (): Promise<T> => {
    clearInterval(asking);
    started = { result: (async () => work())() };
    return started.result;
  };
  // An error of the work reaches the caller through `result`.
  await locks.request(name, signal ? { signal } : {}, start).catch(() => {});
  clearInterval(asking);
  channel.close();
  return started;
}
