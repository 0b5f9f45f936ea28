import { formatMoney, type Language, type Money } from '@floodgate/client';
import { LanguageContext } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useContext } from 'preact/hooks';
import { timeText } from './time-text.js';

export { timeText };

export const useLanguage = (): Language => (useContext(LanguageContext) === 'zh-CN' ? 'zh-CN' : 'en');

export function Amount({ value }: { value: Money }): JSX.Element {
  return <span class="amount">{formatMoney(value, useLanguage())}</span>;
}

/** A time with its zone. Its seconds appear under the pointer. */
export function Time({ iso, withSeconds = false }: { iso: string; withSeconds?: boolean }): JSX.Element {
  const language = useLanguage();
  return (
    <time dateTime={iso} title={timeText(iso, language, { withSeconds: true })}>
      {timeText(iso, language, { withSeconds })}
    </time>
  );
}
