/** The shop can ship an order while the page is open. */
export const lookAtOrdersMs = 60_000;

/** Calls `look` regularly, and when the buyer comes back to the tab. Returns the function that stops it. */
export function whileVisible(look: () => void, everyMs: number): () => void {
  const lookIfVisible = (): void => void (document.hidden || look());
  const timer = setInterval(lookIfVisible, everyMs);
  document.addEventListener('visibilitychange', lookIfVisible);
  return () => {
    clearInterval(timer);
    document.removeEventListener('visibilitychange', lookIfVisible);
  };
}
