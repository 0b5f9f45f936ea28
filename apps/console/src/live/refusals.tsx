import { formatCount } from '@floodgate/client';
import type { JSX } from 'preact';
import type { LiveSale } from './live-sale.js';
import { useLiveTexts } from './live-texts.js';

const shownMax = 6;

/** Why attempts of the last ten seconds were refused. */
export function Refusals({ sale: { refusals, perSecond } }: { sale: LiveSale }): JSX.Element {
  const t = useLiveTexts();
  const most = refusals[0]?.count ?? 1;
  return (
    <section class="card live-refusals">
      <h2>{t.refused}</h2>
      <p class="terms">{t.attempts(perSecond.attempts)}</p>
      <ul>
        {refusals.slice(0, shownMax).map((refusal) => (
          <li key={`${refusal.code} ${refusal.scope}`}>
            <span>{t.refusal(refusal)}</span>
            <b>{formatCount(refusal.count)}</b>
            <meter aria-label={t.refusal(refusal)} max={most} value={refusal.count} />
          </li>
        ))}
      </ul>
    </section>
  );
}
