import { useEffect, useState } from 'preact/hooks';
import { loadLaterTexts } from '../texts/later-texts.js';

/** Loads code that most buyers do not need, so that the first page is small. Its translations load at the same time. */
export const useLater = <T extends object>(isNeeded: boolean, load: () => Promise<T | null>): T | null =>
  useFirstViewPart(isNeeded, async () => (await Promise.all([load(), loadLaterTexts()]))[0]);

/** Loads a part of the first view. It loads no translations, so the part may use only the sections `client` and `storefront`. */
export function useFirstViewPart<T extends object>(isNeeded: boolean, load: () => Promise<T | null>): T | null {
  const [loaded, setLoaded] = useState<T | null>(null);
  useEffect(() => {
    if (isNeeded) void load().then(setLoaded);
  }, [isNeeded]);
  return loaded;
}
