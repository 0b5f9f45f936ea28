import { useLater } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useWords } from '../texts/words.js';
import type { ReservationsProps } from './reservation-cards.js';

/**
 * What the buyer holds, or has to confirm. Its code loads with the first press or wait, so the first view does not pay for it, and the turn
 * does not wait.
 */
export function OwnReservations(props: ReservationsProps): JSX.Element | null {
  const { view, purchase } = props;
  const { t } = useWords();
  const hasAny = view.reservations.length > 0;
  const isExpected = purchase.press !== null || purchase.chosen.length > 0 || view.place !== null;
  const cards = useLater(hasAny || isExpected, () =>
    import('./reservation-cards.js').catch(() => ({ ReservationCards: null })),
  );
  if (cards?.ReservationCards) return <cards.ReservationCards {...props} />;
  if (!cards || !(hasAny || view.refusal?.code === 'PRICE_CHANGED')) return null;
  // Browsers do not ask again for a script that has failed to load.
  return (
    <p class="notice" role="alert">
      {t.notLoaded}{' '}
      <button class="link" onClick={() => location.reload()}>
        {t.retry}
      </button>
    </p>
  );
}
