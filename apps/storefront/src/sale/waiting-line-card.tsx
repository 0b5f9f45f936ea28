import { formatCount, placeText, type Place } from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import css from '../look/sale/waiting-line.css?inline';
import { addStyles } from '../look/styles.js';
import { useWords } from '../texts/words.js';
import { useTabTitle } from './call-buyer.js';
import { chime, isSoundOn, switchSound } from './chime.js';
import { useWaitingLineCardTexts } from './waiting-line-card-texts.js';

addStyles(css);

interface Props {
  place: Place;
  /** Whether the buyer waits for the turn, and has asked for no item. */
  needsChoice: boolean;
  onRecall: () => void;
}

/** The buyer's place in the waiting line, and what happens when the buyer's number is called. */
export function WaitingLineCard({ place, needsChoice, onRecall }: Props): JSX.Element {
  const { t, language } = useWords();
  const own = useWaitingLineCardTexts();
  const { state, number, ahead } = place;
  const isAhead = number !== null && ['drawn', 'waiting', 'paused', 'sold-out'].includes(state);
  const isWaiting = isAhead || state === 'joining' || state === 'draw';
  useTabTitle(state === 'called' ? `● ${t.yourTurn}` : isAhead && ahead > 0 ? t.tabAhead(ahead) : null);
  useEffect(() => {
    if (state === 'called') chime();
  }, [state]);
  return (
    // Each new state makes a new element, so that screen readers read the alert. They do not read every step of the line.
    <div key={state} class={`line card ${state}`} role={state === 'called' || state === 'over' ? 'alert' : undefined}>
      {isAhead && (
        <p class="place">
          <small>{own.yourPlace}</small> <b>{formatCount(number, language)}</b>
        </p>
      )}
      {isWaiting && (
        <span class={`bar way ${isAhead ? '' : 'unknown'}`} aria-hidden="true">
          {/* Everybody with a lower number was ahead at the beginning. */}
          <span style={{ width: `${isAhead ? Math.max(3, 100 * (1 - ahead / number)) : 30}%` }} />
        </span>
      )}
      <p class="line-text">{placeText(place, language)}</p>
      {state === 'joining' && (
        <p class="terms">
          {own.joinedElsewhere}{' '}
          <button class="link" onClick={onRecall}>
            {own.recallPlace}
          </button>
        </p>
      )}
      {needsChoice && <p class="line-hint">{own.chooseNow}</p>}
      {isWaiting && <Sound />}
    </div>
  );
}

function Sound(): JSX.Element {
  const t = useWaitingLineCardTexts();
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
