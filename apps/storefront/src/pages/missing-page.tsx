import type { JSX } from 'preact';
import { useWords } from '../texts/words.js';
import { useMissingTexts } from './missing-texts.js';
import { linkTo } from './route.js';

/** For an address that names no page. */
export function MissingPage(): JSX.Element {
  const { title, hint } = useMissingTexts();
  const { t } = useWords();
  return (
    <div class="empty card">
      <h1>{title}</h1>
      <p>{hint}</p>
      <a class="button" href={linkTo.sales}>
        {t.sales}
      </a>
    </div>
  );
}
