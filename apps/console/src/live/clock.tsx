import { formatDuration } from '@floodgate/client';
import type { JSX } from 'preact';
import { useLanguage } from '../parts/values.js';
import type { LiveSale } from './live-sale.js';
import { useLiveTexts } from './live-texts.js';

/** How long the sale has been open, by the platform's clock. */
export function Clock({ sale: { atMs, opensAt, condition } }: { sale: LiveSale }): JSX.Element | null {
  const t = useLiveTexts();
  const language = useLanguage();
  const openMs = atMs - Date.parse(opensAt);
  if (condition.is === 'over' || openMs < 0) return null;
  return <p class="live-clock">{t.openFor(formatDuration(openMs, language))}</p>;
}
