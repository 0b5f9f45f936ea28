import type { Sale } from '@floodgate/client';
import type { ComponentChildren, JSX } from 'preact';
import { isOneProduct, nameOf } from './product/products.js';

interface Props {
  sale: Sale;
  /** The state in words. */
  state: string;
  /** Whether the sale is open or will open. Then the band has the shop's colour. */
  isLive: boolean;
  /** The sentence of the buyer's state. On a product page, it takes the title's place. */
  update?: string | null;
  /** The text that changes with each step of the line. Screen readers do not announce it. */
  counter?: 'state' | 'update' | null;
  /** The countdown. */
  children: ComponentChildren;
}

/** The title of a sale or raffle, its state, and the time until that changes. */
export function SaleBand({ sale: { title, items }, state, isLive, update, counter, children }: Props): JSX.Element {
  const hidesTitle = isOneProduct(items) && (update || (items[0] && nameOf(items[0]) === title));
  return (
    <div class={`band ${isLive ? 'live' : ''}`}>
      <div>
        <p class="chip" role="status" aria-live={counter === 'state' ? 'off' : 'polite'}>
          {state}
        </p>
        <h1 dir="auto" class={hidesTitle ? 'unseen' : ''}>
          {title}
        </h1>
        <p class="news" aria-live={counter === 'update' ? 'off' : 'polite'}>
          {update}
        </p>
      </div>
      {children}
    </div>
  );
}
