import type { JSX } from 'preact';
import { usePartsTexts } from './parts-texts.js';

/** The button below a list that shows further rows. */
export function More({ onClick }: { onClick: () => void }): JSX.Element {
  const t = usePartsTexts();
  return (
    <button type="button" class="more" onClick={onClick}>
      {t.more}
    </button>
  );
}
