import { productName, type Sale } from '@floodgate/client';
import type { ComponentChildren, JSX } from 'preact';
import { isOneProduct } from './product/products.js';

interface Props {
  sale: Sale;
  /** The sale's state in words. Null if it would distract from the buyer's. */
  state: string | null;
  /** Whether the sale is open or will open. Then the band has the shop's colour. */
  isLive: boolean;
  /** The sentence of the buyer's state. On a product page, it takes the title's place. */
  update?: string | null;
  /** What happens next. It changes as the queue moves, so screen readers do not announce it. */
  hint?: string | null;
  /** The countdown. */
  children: ComponentChildren;
}

/** The title of a sale or raffle, its state, and the time until that changes. */
export function SaleBand({ sale: { title, items }, state, isLive, update, hint, children }: Props): JSX.Element {
  const hidesTitle = isOneProduct(items) && (update || (items[0] && productName(items[0]) === title));
  return (
    <div class={`band ${isLive ? 'live' : ''}`}>
      <div>
        <p class="chip" role="status">
          {state}
        </p>
        <h1 dir="auto" class={hidesTitle ? 'unseen' : ''}>
          {title}
        </h1>
        <p class="news" aria-live="polite">
          {update}
        </p>
      </div>
      {children}
      {hint && <p class="outlook">{hint}</p>}
    </div>
  );
}
