import {
  describeState,
  nextUnitsAt,
  type PurchaseState,
  type Sale,
  type SaleView,
  type ServerClock,
} from '@floodgate/client';
import type { JSX } from 'preact';
import { Countdown } from '../../look/countdown.js';
import { useWords } from '../../texts/words.js';
import { SaleBand } from '../sale-band.js';
import { sentencePlaces } from './sentence-places.js';

interface Props {
  sale: Sale;
  view: SaleView;
  state: PurchaseState;
  clock: ServerClock;
  /** Whether the selected items of a list are at the bottom of the screen. */
  hasDock: boolean;
}

/** The sale's phase, the sentence of the buyer's state, and the time until the opening or the end. */
export function StateBand({ sale, view: { phase }, state, clock, hasDock }: Props): JSX.Element | null {
  const { t, time, language } = useWords();
  if (phase === 'loading') return null;
  const where = sentencePlaces[state.name];
  const hasSentence = where === 'band' || (where === 'choice' && !hasDock);
  const more = phase === 'sold-out' && nextUnitsAt(sale);
  const ahead = where === 'choice' && state.place?.number ? state.place.ahead : 0;
  // A sentence about the buyer's choice needs the room more than the time until the end.
  const hasEnd = phase === 'open' && !(hasSentence && where === 'choice');
  return (
    <SaleBand
      sale={sale}
      state={more ? t.moreAt(time(more)) : ahead > 0 && phase !== 'paused' ? t.tabAhead(ahead) : t.phases[phase]}
      isLive={(phase === 'upcoming' || phase === 'open') && state.name !== 'size-gone'}
      update={hasSentence ? describeState(state, language).sentence : null}
      counter={state.name === 'waiting' ? 'update' : ahead > 0 ? 'state' : null}
    >
      {phase === 'upcoming' && <Countdown clock={clock} label={t.opensAt(time(sale.opensAt))} time={sale.opensAt} />}
      {hasEnd && <Countdown clock={clock} label={t.endsIn} time={sale.closesAt} />}
    </SaleBand>
  );
}
