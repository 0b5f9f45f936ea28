import { useEffect, useState } from 'preact/hooks';
import { loadLaterTexts } from '../texts/later-texts.js';

/** Loads code that most buyers do not need, so that the first page is small. Its translations load at the same time. */
export const useLater = <T extends object>(isNeeded: boolean, load: () => Promise<T | null>): T | null =>
  useLoaded(isNeeded, async () => (await Promise.all([load(), loadLaterTexts()]))[0]);

/** Like `useLater`, for a part of the first view. It must have no table of texts of its own. */
export function useLoaded<T extends object>(isNeeded: boolean, load: () => Promise<T | null>): T | null {
  const [loaded, setLoaded] = useState<T | null>(null);
  useEffect(() => {
    if (isNeeded) void load().then(setLoaded);
  }, [isNeeded]);
  return loaded;
}
