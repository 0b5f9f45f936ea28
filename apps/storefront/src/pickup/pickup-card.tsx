import { formatMoney, type MyReservation } from '@floodgate/client';
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { renderSVG } from 'uqr';
import { useWords } from '../texts/words.js';
import { usePickupTexts } from './pickup-texts.js';

/** What the buyer shows when collecting an order: the end of its id, and the whole id as a QR code. */
export function PickupCard({ reservation }: { reservation: MyReservation }): JSX.Element {
  const { time, language } = useWords();
  const t = usePickupTexts();
  const { id, payBy, amount } = reservation;
  const code = useMemo(() => renderSVG(id, { border: 4 }), [id]);
  return (
    <section aria-label={t.title} style={{ display: 'grid', gap: '0.6rem', justifyItems: 'start' }}>
      <p>{t.collect(payBy ? time(payBy) : '', amount ? formatMoney(amount, language) : '')}</p>
      <div
        role="img"
        aria-label={t.code}
        style={{ width: 'min(100%, 190px)', borderRadius: '10px', overflow: 'hidden' }}
        dangerouslySetInnerHTML={{ __html: code }}
      />
      <p>
        {t.orSay}{' '}
        <b style={{ font: '700 1.5rem/1.2 ui-monospace, Menlo, Consolas, monospace', letterSpacing: '0.08em' }}>
          {id.slice(-6)}
        </b>
      </p>
    </section>
  );
}
