import { describeState, type PurchaseState, type Sale, type SaleView } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { useWords } from '../../texts/words.js';
import { isSoundOn, switchSound } from './chime.js';
import { showAtOnce } from '../../look/show-at-once.js';
import css from '../../look/sale/state-details.css?inline';
import { addStyles } from '../../look/styles.js';
import { isInBand } from './sentence-places.js';
import { useDetailTexts } from './state-details-texts.js';

addStyles(css);

/** What happens at the buyer's turn. It has the position too, unless the band does. */
export function PlaceCard({ state }: { state: PurchaseState }): JSX.Element {
  const { language } = useWords();
  const own = useDetailTexts();
  const { place, entry } = state;
  return (
    <div class={`line card ${place?.state}`}>
      {!isInBand(state) && <p>{describeState(state, language).details}</p>}
      {entry && !entry.skipReason && <p class="terms">{own.promise}</p>}
      <Sound />
    </div>
  );
}

/** Says how a cancelled request ended, and which requested items an order lacks. */
export function QueueResult({
  sale,
  view: { entry, exit, reservations },
}: {
  sale: Sale;
  view: SaleView;
}): JSX.Element | null {
  const own = useDetailTexts();
  const order = reservations.find(({ id, state }) => id === entry?.reservationId && state !== 'RELEASED');
  const missing = sale.items.filter(({ id }) => {
    const isItem = ({ itemId }: { itemId: string }): boolean => itemId === id;
    return order && entry?.items.some(isItem) && !order.items.some(isItem);
  });
  const ofExit = exit && (exit !== 'ordered' || order || entry?.state === 'ALLOCATED') && own.exits[exit];
  if (!ofExit && missing.length === 0) return null;
  return (
    <p class="notice" role="status" ref={showAtOnce}>
      {ofExit} {missing.length > 0 && own.missing(missing.map(({ title }) => title).join(', '))}
    </p>
  );
}

function Sound(): JSX.Element {
  const t = useDetailTexts();
  const [isOn, setOn] = useState(isSoundOn);
  return (
    <label class="sound">
      <input
        type="checkbox"
        checked={isOn}
        onChange={({ currentTarget: { checked } }) => {
          switchSound(checked);
          setOn(checked);
        }}
      />
      {t.sound}
    </label>
  );
}
