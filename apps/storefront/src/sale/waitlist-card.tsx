import { formatCount, type Sale, type Wish } from '@floodgate/client';
import type { JSX } from 'preact';
import css from '../look/sale/waiting-line.css?inline';
import { addStyles } from '../look/styles.js';
import { useWords } from '../texts/words.js';
import { PriceChangeCard } from './price-change/price-change-card.js';
import type { WaitlistState } from './waitlist-follower.js';
import { useWaitlistCardTexts } from './waitlist-card-texts.js';

addStyles(css);

/** Where the buyer stands on the waitlist, that the entry is gone, or that its price has changed. */
export function WaitlistStatus({
  waitlistState,
  sale,
}: {
  waitlistState: WaitlistState;
  sale: Sale;
}): JSX.Element | null {
  const { refusal, wish } = waitlistState;
  if (refusal?.why.code === 'PRICE_CHANGED') {
    const { itemId, why } = refusal;
    const change = { ...why, items: [{ itemId, quantity: 1 }] };
    return <PriceChangeCard sale={sale} change={change} onAccept={() => wish(itemId, why.total)} />;
  }
  if (waitlistState.waiting)
    return <WaitlistCard wish={waitlistState.waiting} sale={sale} onRemove={waitlistState.remove} />;
  return waitlistState.wasRemoved ? <RemovedFromWaitlist /> : null;
}

/** The buyer's place on the list for units that come back, and what happens next. */
function WaitlistCard({ wish, sale, onRemove }: { wish: Wish; sale: Sale; onRemove: () => void }): JSX.Element {
  const t = useWaitlistCardTexts();
  const { language, duration } = useWords();
  const titles = new Map(sale.items.map(({ id, title }) => [id, title]));
  const items = wish.items.map(({ itemId }) => titles.get(itemId) ?? itemId).join(', ');
  return (
    <div class="line card wish" role="status">
      {wish.place !== null && (
        <p class="place">
          <small>{t.placeOnList}</small> <b>{formatCount(wish.place, language)}</b>
        </p>
      )}
      <p class="line-text">{t.wished(items, duration(sale.paymentWindowSeconds))}</p>
      <p class="terms">
        {wish.place === null && `${t.farBehind} `}
        <button class="link" onClick={onRemove}>
          {t.unwish}
        </button>
      </p>
    </div>
  );
}

/** The platform deletes a waitlist entry that would break a limit. The buyer may also have left the list on another page. */
function RemovedFromWaitlist(): JSX.Element {
  const t = useWaitlistCardTexts();
  return (
    <p class="notice" role="status">
      {t.wishRemoved}
    </p>
  );
}
