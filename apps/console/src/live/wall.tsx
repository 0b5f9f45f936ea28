import { formatCount, isRaffle } from '@floodgate/client';
import type { SaleOverview } from '@floodgate/contracts/overview';
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { addressOf } from '../frame/place.js';
import { useOverview } from '../overview/use-overview.js';
import { ErrorMessage } from '../parts/error-message.js';
import { useKeys } from '../parts/keys.js';
import { Clock } from './clock.js';
import { SoldOutIn, useUrgentItems } from './items.js';
import type { LiveSale } from './live-sale.js';
import { useLiveTexts } from './live-texts.js';
import { Figures } from './figures.js';
import { useLiveSale } from './follow-sale.js';
import { Sentence, useAge } from './sentence.js';
import './live.css';
import './wall.css';

const itemsShown = 4;

export function WallPage({ saleId }: { saleId: string }): JSX.Element {
  const t = useLiveTexts();
  const { sale, error, heardMs } = useLiveSale(saleId);
  const ageMs = useAge(heardMs);
  const read = useOverview(saleId);
  if (error) return <ErrorMessage error={error} onRetry={() => location.reload()} />;
  if (!sale) return <p role="status">{t.connecting}</p>;
  const leave = (): void => location.assign(addressOf('sales', [saleId]));
  return <Wall sale={sale} overview={read.error ? null : read.value} ageMs={ageMs} onLeave={leave} />;
}

interface Props {
  sale: LiveSale;
  overview: SaleOverview | null;
  /** See `useAge`. */
  ageMs: number;
  onLeave: () => void;
}

/** For a screen on the wall: no controls, and digits that people read from the other end of the room. */
function Wall({ sale, overview, ageMs, onLeave }: Props): JSX.Element {
  const t = useLiveTexts();
  const items = useUrgentItems(sale, itemsShown).slice(0, itemsShown);
  const mostWanted = overview?.total.entered
    ? overview.items.toSorted((a, b) => b.entered - a.entered).slice(0, itemsShown)
    : null;
  useKeys({ Escape: { does: t.leave, press: onLeave } });
  useEffect(() => {
    // A screen that nobody touches would go dark.
    const lock = navigator.wakeLock?.request('screen').catch(() => null);
    return () => void lock?.then((held) => held?.release());
  }, []);
  return (
    <div class={ageMs > 0 ? 'live-wall old' : 'live-wall'}>
      <div class="head">
        <h1>{sale.title}</h1>
        <Clock sale={sale} />
      </div>
      <Sentence sale={sale} overview={overview} ageMs={ageMs} />
      <Figures sale={sale} overview={overview} />
      <ul>
        {mostWanted?.map(({ itemId, title, waiting, left }) => (
          <li key={itemId}>
            <span>{title}</span>
            <b>{t.demand(waiting, left)}</b>
          </li>
        )) ??
          items.map((item) => (
            <li key={item.id}>
              <span>{item.title}</span>
              <b>{formatCount(item.left)}</b>
              {!isRaffle(sale) && <SoldOutIn item={item} nowMs={sale.atMs} />}
            </li>
          ))}
      </ul>
    </div>
  );
}
