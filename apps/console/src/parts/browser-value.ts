import { useLayoutEffect, useState } from 'preact/hooks';

/** A value of the browser, such as the address. It is read again after each of these events. */
export function useBrowserValue<T>(read: () => T, source: EventTarget, ...events: string[]): T {
  const [value, setValue] = useState(read);
  // `useEffect` runs only after the first paint, and would miss a change until then.
  useLayoutEffect(() => {
    const stop = new AbortController();
    for (const event of events) source.addEventListener(event, () => setValue(read()), { signal: stop.signal });
    return () => stop.abort();
  }, []);
  return value;
}
