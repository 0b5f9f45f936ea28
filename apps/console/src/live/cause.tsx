import { Fragment, type JSX } from 'preact';
import { CauseText } from '../health/cause-text.js';
import { useHealth } from '../health/use-health.js';
import type { LiveSale } from './live-sale.js';
import { useSentenceTexts } from './sentence-texts.js';

/** The causes that the verdict blames for this sale's missing orders. The gateway sends them only to operators. */
export function Cause({ sale }: { sale: LiveSale }): JSX.Element | null {
  const t = useSentenceTexts();
  const causes = useHealth()?.causes?.filter(({ sales }) => sales.some(({ id }) => id === sale.saleId)) ?? [];
  if (causes.length === 0) return null;
  return (
    <p class="notice live-cause">
      <b>{t.heldUp}</b>{' '}
      {causes.map((cause) => (
        <Fragment key={`${cause.code} ${cause.subject}`}>
          <CauseText cause={cause} />{' '}
        </Fragment>
      ))}
    </p>
  );
}
