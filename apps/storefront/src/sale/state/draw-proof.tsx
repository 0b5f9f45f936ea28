import { formatCount, type SaleView } from '@floodgate/client';
import type { JSX } from 'preact';
import { useWords } from '../../texts/words.js';
import { useDetailTexts } from './state-details-texts.js';

/** The buyer's rank, for verifying the draw. It stays folded, because it counts the buyers of all items and would pass for a position. */
export function DrawProof({ entry }: Pick<SaleView, 'entry'>): JSX.Element | null {
  const t = useDetailTexts();
  const { language } = useWords();
  if (!entry?.rank) return null;
  return (
    <details class="facts draw-proof">
      <summary>{t.drawProof}</summary>
      <p>
        {t.yourPlace} <b>{formatCount(entry.rank, language)}</b>
      </p>
      <p>{t.aboutNumber}</p>
    </details>
  );
}
