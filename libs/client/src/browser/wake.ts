/** Lets the scripted gateway wake all sessions, with or without a page, and wait for them. */
export const wakeCallbacks = new Set<() => unknown>();

/** Calls back when the page is shown again or the network returns, because timers may have stood still until then. @returns stop */
export function onWake(callback: () => unknown): () => void {
  wakeCallbacks.add(callback);
  if (typeof document === 'undefined') return () => wakeCallbacks.delete(callback);
  const shown = (): void => {
    if (isShown()) callback();
  };
  document.addEventListener('visibilitychange', shown);
  addEventListener('online', callback);
  return () => {
    wakeCallbacks.delete(callback);
    document.removeEventListener('visibilitychange', shown);
    removeEventListener('online', callback);
  };
}

/** False if the page is in a hidden tab. */
export const isShown = (): boolean => typeof document === 'undefined' || document.visibilityState === 'visible';
