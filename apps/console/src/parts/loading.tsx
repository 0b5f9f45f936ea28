import { textsOf } from '@floodgate/pages';
import type { JSX } from 'preact';
import './loading.css';

const useTexts = textsOf({
  en: { first: 'Loading…', again: 'Updating…' },
  'zh-CN': { first: '正在加载…', again: '正在更新…' },
});

/** Says that an answer is on its way. Older content below it stays readable. */
export function Loading({ isLoading, hasValue }: { isLoading: boolean; hasValue: boolean }): JSX.Element | null {
  const t = useTexts();
  if (!isLoading) return null;
  return (
    <p class="is-loading" role="status">
      {hasValue ? t.again : t.first}
    </p>
  );
}
