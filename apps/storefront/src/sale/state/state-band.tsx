import {
  stateSentence,
  nextUnitsAt,
  type PurchaseState,
  type Sale,
  type SaleView,
  type ServerClock,
} from '@floodgate/client';
import type { JSX } from 'preact';
import { Countdown } from '../../look/countdown.js';
import { useSecondScript } from '../../scripts/scripts.js';
import { useWords } from '../../texts/words.js';
import { awaitsResult } from '../choice.js';
import { SaleBand } from '../sale-band.js';
import { useDrawDeadline } from '../use-draw-deadline.js';
import { isInBand, sentencePlaces } from './sentence-places.js';

interface Props {
  sale: Sale;
  view: SaleView;
  state: PurchaseState;
  clock: ServerClock;
  /** Whether a cart is at the bottom of the screen. It then has the buyer's status, and the outlook of a queue entry. */
  hasDock: boolean;
}

/** The sale's phase, where the buyer stands, what happens next, and the time until the opening or the end. */
export function StateBand({ sale, view, state, clock, hasDock }: Props): JSX.Element | null {
  const words = useWords();
  const deadline = useDrawDeadline(view, clock);
  const second = useSecondScript();
  const { t, time, language } = words;
  const { phase } = view;
  if (phase === 'loading') return null;
  const isChoice = sentencePlaces[state.name] === 'choice';
  const hasSentence = isInBand(state) && !(isChoice && hasDock);
  const isGone = state.name === 'size-gone' && !hasDock;
  // The headline only says what has sold out. The outlook below it covers the waitlist.
  const sentence = stateSentence(isGone ? { ...state, isKept: false } : state, language);
  const isDeciding = state.name === 'will-reserve' && !state.entry?.skipReason && awaitsResult(view);
  const more = phase === 'sold-out' && nextUnitsAt(sale);
  // A sentence about the buyer's choice needs the room more than the time until the end.
  const hasEnd = phase === 'open' && !(hasSentence && isChoice);
  const chip = more ? words.more(more, sale.asOf) : t.phases[phase];
  const isSoldOut =
    phase === 'sold-out'
      ? !more && (isGone || state.name === 'sold-out' || state.name === 'lost')
      : phase === 'open' && isGone;
  const hasOutlook = isInBand(state) && !(hasDock && state.entry);
  return (
    <SaleBand
      sale={sale}
      state={isSoldOut || isDeciding ? null : chip}
      isLive={(phase === 'upcoming' || phase === 'open') && !isGone}
      update={isDeciding ? t.deciding : hasSentence ? sentence : null}
      hint={deadline ?? (hasOutlook && second ? second.outlookOf(state, view, words) : null)}
    >
      {phase === 'upcoming' && <Countdown clock={clock} label={t.opensAt(time(sale.opensAt))} time={sale.opensAt} />}
      {hasEnd && <Countdown clock={clock} label={t.endsIn} time={sale.closesAt} />}
    </SaleBand>
  );
}
