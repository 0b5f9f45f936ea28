import { useEffect, useState } from 'preact/hooks';

export type ReasonTexts = typeof import('./reason-text.js');

/** Loads the texts of the reasons when a part of the first view needs them, so that it stays small. Null if they cannot be loaded. */
export function useReasonTexts(isNeeded: boolean): ReasonTexts | 'loading' | null {
  const [texts, setTexts] = useState<ReasonTexts | 'loading' | null>('loading');
  useEffect(() => {
    if (isNeeded) import('./reason-text.js').then(setTexts, () => setTexts(null));
  }, [isNeeded]);
  return isNeeded ? texts : null;
}
