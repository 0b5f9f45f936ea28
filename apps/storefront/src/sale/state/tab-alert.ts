import type { PurchaseState } from '@floodgate/client';
import { useEffect } from 'preact/hooks';
import { useWords } from '../../texts/words.js';
import { chime } from './chime.js';

/** Calls a buyer who looks at another tab, by this tab's title and by a sound. */
export function TabAlert({ state }: { state: PurchaseState }): null {
  const { t, time } = useWords();
  const { name, place } = state;
  function title(): string | null {
    if (state.name === 'to-pay' && state.reservation.payBy) return t.payBy(time(state.reservation.payBy));
    if (state.name === 'size-gone' && state.isKept) return t.soldOut;
    // A cart has no single position.
    return place?.number && place.ahead > 0 && (place.items?.length ?? 1) === 1 ? t.tabAhead(place.ahead) : null;
  }
  useTabTitle(title());
  const mustAct = ['to-pay', 'to-collect', 'price-changed', 'size-gone'].includes(name);
  useEffect(() => void (mustAct && chime()), [mustAct]);
  return null;
}

/** Shows a text as the tab's title as long as it matters. */
function useTabTitle(text: string | null): void {
  useEffect(() => {
    if (text === null) return undefined;
    const before = document.title;
    document.title = text;
    return () => {
      if (document.title === text) document.title = before;
    };
  }, [text]);
}
