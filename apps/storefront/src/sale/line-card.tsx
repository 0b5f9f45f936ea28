import { formatCount, placeText, type Place, type Sale, type SaleSession, type SaleView } from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { Picture } from '../look/picture.js';
import css from '../look/sale/waiting-line.css?inline';
import { addStyles } from '../look/styles.js';
import { useWords } from '../texts/words.js';
import { useTabTitle } from './call-buyer.js';
import { chime, isSoundOn, switchSound } from './chime.js';

addStyles(css);

interface Props {
  place: Place;
  sale: Sale;
  view: SaleView;
  session: Pick<SaleSession, 'stopWanting' | 'recallPlace'>;
  pictureBase: string;
}

/** The buyer's place in the waiting line, and what happens when the buyer's number is called. */
export function LineCard(props: Props): JSX.Element {
  const { place, session, view } = props;
  const { t, language } = useWords();
  const { state, number, ahead } = place;
  const isAhead = number !== null && ['drawn', 'waiting', 'paused', 'sold-out'].includes(state);
  const isWaiting = isAhead || state === 'joining' || state === 'draw';
  useTabTitle(state === 'called' ? t.tabCalled : isAhead && ahead > 0 ? t.tabAhead(ahead) : null);
  useEffect(() => {
    if (state === 'called') chime();
  }, [state]);
  return (
    // Each new state makes a new element, so that screen readers read the alert. They do not read every step of the line.
    <div key={state} class={`line card ${state}`} role={state === 'called' || state === 'over' ? 'alert' : undefined}>
      {isAhead && (
        <p class="place">
          <small>{t.yourPlace}</small> <b>{formatCount(number, language)}</b>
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
          {t.joinedElsewhere}{' '}
          <button class="link" onClick={session.recallPlace}>
            {t.recallPlace}
          </button>
        </p>
      )}
      {state !== 'over' && <Wanted {...props} />}
      {view.canReserve === 'at-turn' && view.wanted === null && <p class="line-hint">{t.chooseNow}</p>}
      {isWaiting && <Sound />}
    </div>
  );
}

/** What will be reserved at the buyer's turn. */
function Wanted({ sale, view: { wanted }, session, pictureBase }: Props): JSX.Element | null {
  const { t } = useWords();
  if (wanted === null) return null;
  const items = new Map(sale.items.map((item) => [item.id, item]));
  return (
    <div class="wanted">
      {wanted.slice(0, 3).map(({ itemId }) => (
        <Picture
          key={itemId}
          url={items.get(itemId)?.imageUrl}
          title={items.get(itemId)?.title ?? ''}
          base={pictureBase}
        />
      ))}
      <p>
        {t.wanted(
          wanted.map(({ itemId, quantity }) => `${quantity} × ${items.get(itemId)?.title ?? itemId}`).join(', '),
        )}{' '}
        <button class="link" onClick={session.stopWanting}>
          {t.stopWanting}
        </button>
      </p>
    </div>
  );
}

function Sound(): JSX.Element {
  const { t } = useWords();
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
