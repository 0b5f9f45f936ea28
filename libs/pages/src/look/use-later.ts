import { useEffect, useState } from 'preact/hooks';

/** Loads code that most buyers do not need, so that the first page is small. */
export function useLater<T extends object>(isNeeded: boolean, load: () => Promise<T | null>): T | null {
  const [loaded, setLoaded] = useState<T | null>(null);
  useEffect(() => {
    if (isNeeded) void load().then(setLoaded);
  }, [isNeeded]);
  return loaded;
}
