import { nextUnitsAt, type Place, type Sale, type SaleView, type ServerClock } from '@floodgate/client';
import type { JSX } from 'preact';
import { Countdown } from '../look/countdown.js';
import { useWords } from '../texts/words.js';
import { productLimitOf } from './limits.js';
import { isOneProduct } from './product/products.js';
import { SaleBand } from './sale-band.js';
import { SaleFacts } from './sale-facts.js';

interface Props {
  sale: Sale;
  view: SaleView;
  clock: ServerClock;
}

/** The sale's title, its state in words, and the time until it changes. */
export function SaleStatus({ sale, view: { phase }, clock, place }: Props & { place: Place | null }): JSX.Element {
  const { t, time } = useWords();
  if (phase === 'loading') return <></>;
  const more = phase === 'sold-out' ? nextUnitsAt(sale) : null;
  // On a product page, the card of the line is below the button.
  function update(): string | null {
    if (!place || !isOneProduct(sale.items)) return null;
    if (place.state === 'called') return t.yourTurn;
    const isAhead = place.number !== null && place.ahead > 0 && place.state !== 'over';
    return isAhead ? t.tabAhead(place.ahead) : null;
  }
  return (
    <SaleBand
      sale={sale}
      state={more ? t.moreAt(time(more)) : t.phases[phase]}
      isLive={phase === 'upcoming' || phase === 'open'}
      update={update()}
    >
      {phase === 'upcoming' && <Countdown clock={clock} label={t.opensAt(time(sale.opensAt))} time={sale.opensAt} />}
      {(phase === 'open' || phase === 'sold-out') && <Countdown clock={clock} label={t.endsIn} time={sale.closesAt} />}
    </SaleBand>
  );
}

/** The limit, the time to pay and the shipping; afterwards, when the sale has ended. */
export function SaleTerms({ sale, view, clock }: Props): JSX.Element | null {
  const { t, time, duration } = useWords();
  if (view.phase === 'ended')
    return Date.parse(sale.closesAt) <= clock.now() ? <p class="facts">{t.endedAt(time(sale.closesAt))}</p> : null;
  const ofProduct = isOneProduct(sale.items) && sale.items[0] ? productLimitOf(sale.items[0]) : Infinity;
  const limit = Math.min(sale.limits.perAccount ?? Infinity, ofProduct);
  const terms = [
    limit < Infinity && t.perAccount(limit),
    sale.oneSessionPerBuyer && t.oneSession,
    sale.payment !== 'at-pickup' && t.payWithin(duration(sale.paymentWindowSeconds)),
  ];
  return <SaleFacts sale={sale} terms={terms} />;
}

/** What the buyer can expect of a sale that does not sell at the moment. */
export function SaleHint({ sale, view: { phase, toPay } }: Omit<Props, 'clock'>): JSX.Element | null {
  const { t, time } = useWords();
  if (phase === 'paused') return <p class="notice">{t.pausedHint}</p>;
  if (phase === 'ended')
    return <p class="notice">{sale.state === 'WITHDRAWN' ? t.withdrawn : toPay ? t.endedToPay : t.endedHint}</p>;
  if (phase !== 'sold-out') return null;
  const more = nextUnitsAt(sale);
  const mayReturn = sale.returns === 'list' ? t.mayGoToList : t.mayReturn;
  const unpaid = sale.items.reduce((sum, item) => sum + (item.unpaid ?? 0), 0);
  return (
    <p class="notice" role="status">
      <strong>{more || unpaid > 0 ? t.allTaken : t.allSold}</strong>{' '}
      {more ? t.moreHint(time(more)) : unpaid > 0 ? mayReturn(unpaid) : t.nothingReturns}
    </p>
  );
}
