import { isRaffle, nextUnitsAt, type Sale, type SaleView, type ServerClock } from '@floodgate/client';
import type { JSX } from 'preact';
import { Countdown } from '../look/countdown.js';
import { productLimitOf } from './limits.js';
import { Picture } from '../look/picture.js';
import { useShipping } from '../shipping/use-shipping.js';
import { isOneProduct, nameOf } from './product/products.js';
import { useWords } from '../texts/words.js';

interface Props {
  sale: Sale;
  view: SaleView;
  clock: ServerClock;
  pictureBase: string;
  /** Whether the place in the waiting line is shown. It already says what to expect. */
  hasPlace: boolean;
  /** Whether something else on the page is more important to the buyer now. */
  isBrief: boolean;
}

/** The sale's title, its state in words, and the time until it changes. */
export function SaleStatus({ sale, view, clock, pictureBase, hasPlace, isBrief }: Props): JSX.Element {
  const { t, time, duration } = useWords();
  const { phase } = view;
  const shipping = useShipping(sale.shipping);
  if (phase === 'loading') return <></>;
  const more = phase === 'sold-out' ? nextUnitsAt(sale) : null;
  // A product page has the pictures and the description itself, and often the same title.
  const isPage = isOneProduct(sale.items);
  const ofProduct = isPage && !isRaffle(sale) && sale.items[0] ? productLimitOf(sale.items[0]) : Infinity;
  const limit = Math.min(sale.limits.perAccount ?? Infinity, ofProduct);
  const isRepeated = isPage && sale.items[0] && nameOf(sale.items[0]) === sale.title;
  const picture = !isPage && sale.imageUrls?.[0];
  const terms =
    phase === 'ended'
      ? [Date.parse(sale.closesAt) <= clock.now() && t.endedAt(time(sale.closesAt))]
      : [
          limit < Infinity && t.perAccount(limit),
          sale.oneSessionPerBuyer && t.oneSession,
          sale.payment !== 'at-pickup' && t.payWithin(duration(sale.paymentWindowSeconds)),
        ];
  return (
    <header class={`status ${phase}`}>
      <div class="band">
        {picture && <Picture url={picture} title={sale.title} base={pictureBase} />}
        <div>
          <p class="chip" role="status">
            {more ? t.moreAt(time(more)) : t.phases[phase]}
          </p>
          <h1 dir="auto" class={isRepeated ? 'unseen' : ''}>
            {sale.title}
          </h1>
        </div>
        {phase === 'upcoming' && <Countdown clock={clock} label={t.opensAt(time(sale.opensAt))} time={sale.opensAt} />}
        {(phase === 'open' || phase === 'sold-out') && (
          <Countdown clock={clock} label={t.endsIn} time={sale.closesAt} />
        )}
      </div>
      <div class="facts">
        {sale.description && !isBrief && !isPage && <p dir="auto">{sale.description}</p>}
        <p class="terms">
          {terms.filter(Boolean).join(' · ')}
          {phase === 'upcoming' && (
            <button
              class="link"
              onClick={() => void import('../look/calendar.js').then(({ saveOpening }) => saveOpening(sale))}
            >
              {t.remind}
            </button>
          )}
        </p>
      </div>
      {shipping && phase !== 'ended' && <shipping.ShippingTerms sale={sale} />}
      {!(hasPlace && phase !== 'ended') && <Hint sale={sale} view={view} />}
    </header>
  );
}

/** What the buyer can expect now. */
function Hint({ sale, view: { phase, toPay } }: Pick<Props, 'sale' | 'view'>): JSX.Element | null {
  const { t, time } = useWords();
  if (phase === 'upcoming') return <p class="notice">{t.upcomingHint}</p>;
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
