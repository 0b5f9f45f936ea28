import { describeState, formatCount, type BuyerState, type Sale } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { useWords } from '../../texts/words.js';
import { isSoundOn, switchSound } from './chime.js';
import { sentencePlaces } from './sentence-places.js';
import { useDetailTexts } from './state-details-texts.js';
import type { WaitlistState } from './use-waitlist.js';

interface Props {
  state: BuyerState;
  sale: Sale;
  waitlist: WaitlistState | null;
  onRecall: () => void;
}

/** What the sentence of a state leaves out: the buyer's number, the waiting time, and what becomes of unpaid units. */
export function StateDetails({ state, sale, waitlist, onRecall }: Props): JSX.Element | null {
  const { language, duration } = useWords();
  const own = useDetailTexts();
  const { name, place, action } = state;
  const wish = waitlist?.waiting;
  const { details } = describeState(wish ? { ...state, name: 'on-waitlist', wish, place: null } : state, language);
  if (wish)
    return (
      <div class="line card wish">
        <PlaceNumber label={own.placeOnList} number={wish.place} />
        <p>
          {details} {wish.place === null && own.farBehind}
        </p>
        <p class="terms">
          {own.timeToPay(duration(sale.paymentWindowSeconds))}{' '}
          <button class="link" onClick={waitlist.remove}>
            {own.unwish}
          </button>
        </p>
      </div>
    );
  if (waitlist?.wasRemoved)
    return (
      <p class="notice" role="status">
        {own.wishRemoved}
      </p>
    );
  if (!place) return details && sentencePlaces[name] !== 'card' ? <p class="notice">{details}</p> : null;
  const { number, ahead } = place;
  return (
    <div class={`line card ${place.state}`}>
      <PlaceNumber label={own.yourPlace} number={number} />
      <span class={`bar way ${number ? '' : 'unknown'}`} aria-hidden="true">
        {/* Everybody with a lower number was ahead at the beginning. */}
        <span style={{ width: `${number ? Math.max(3, 100 * (1 - ahead / number)) : 30}%` }} />
      </span>
      <p>
        {details} {name === 'waiting' && action === 'request' && own.chooseNow}
      </p>
      {place.state === 'joining' && (
        <p class="terms">
          {own.joinedElsewhere}{' '}
          <button class="link" onClick={onRecall}>
            {own.recallPlace}
          </button>
        </p>
      )}
      <Sound />
    </div>
  );
}

function PlaceNumber({ label, number }: { label: string; number: number | null }): JSX.Element | null {
  const { language } = useWords();
  if (number === null) return null;
  return (
    <p class="place">
      <small>{label}</small> <b>{formatCount(number, language)}</b>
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
