import type { SaleOverview } from '@floodgate/contracts/overview';
import type { JSX } from 'preact';
import { useResultTexts } from '../result/result-texts.js';

/** What a first-come sale has instead of entrants: its attempts, and how quickly it sold out. */
export function Rush({ overview: { attempts, soldOutAfterMs } }: { overview: SaleOverview }): JSX.Element | null {
  const t = useResultTexts();
  if (attempts === undefined) return null;
  return (
    <p class="rush">
      {t.attemptCount(attempts)}
      {soldOutAfterMs !== undefined && ` · ${t.soldOutIn(t.duration(soldOutAfterMs))}`}
    </p>
  );
}
