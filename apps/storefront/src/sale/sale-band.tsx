import type { Sale } from '@floodgate/client';
import type { ComponentChildren, JSX } from 'preact';
import { isOneProduct, nameOf } from './product/products.js';

interface Props {
  sale: Sale;
  /** The state in words. */
  state: string;
  /** Whether the sale is open or will open. Then the band has the shop's colour. */
  isLive: boolean;
  /** Shown instead of the title, such as the place in the line. */
  update?: string | null;
  /** The countdown. */
  children: ComponentChildren;
}

/** The title of a sale or raffle, its state, and the time until that changes. */
export function SaleBand({ sale: { title, items }, state, isLive, update, children }: Props): JSX.Element {
  const isRepeated = isOneProduct(items) && items[0] && nameOf(items[0]) === title;
  return (
    <div class={`band ${isLive ? 'live' : ''}`}>
      <div>
        <p class="chip" role="status">
          {state}
        </p>
        <h1 dir="auto" class={isRepeated || update ? 'unseen' : ''}>
          {title}
        </h1>
        {update && <b class="news">{update}</b>}
      </div>
      {children}
    </div>
  );
}
