import { formatCount, isRaffle } from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { useKeys } from '../parts/keys.js';
import type { Raffle } from '../sales/raffle/raffle-stage.js';
import { Clock } from './clock.js';
import { SoldOutIn, useUrgentItems } from './items.js';
import type { LiveSale } from './live-sale.js';
import { useLiveTexts } from './live-texts.js';
import { Figures } from './figures.js';
import { Sentence } from './sentence.js';

const itemsShown = 4;

interface Props {
  sale: LiveSale;
  raffle: Raffle | null;
  /** See `useAge`. */
  ageMs: number;
  onLeave: () => void;
}

/** For a screen on the wall: no controls, and digits that people read from the other end of the room. */
export function Wall({ sale, raffle, ageMs, onLeave }: Props): JSX.Element {
  const t = useLiveTexts();
  const items = useUrgentItems(sale, itemsShown);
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
      <Sentence sale={sale} raffle={raffle} ageMs={ageMs} />
      <Figures sale={sale} raffle={raffle} />
      <ul>
        {items.map((item) => (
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
