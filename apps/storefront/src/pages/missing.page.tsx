import { buyerTextsOf } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useWords } from '../texts/words.js';
import { linkTo } from './route.js';

const useMissingTexts = buyerTextsOf('missingPage', {
  en: { title: 'This page does not exist', hint: 'The link may be incomplete, or out of date.' },
  'zh-CN': { title: '页面不存在', hint: '链接可能不完整，或已失效。' },
});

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
