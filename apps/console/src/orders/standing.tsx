import type { JSX } from 'preact';
import { standingOf, type Order } from './order.js';
import { useOrdersTexts } from './orders.texts.js';

/** The state of an order as a coloured word. */
export function StandingChip({ order }: { order: Order }): JSX.Element {
  const t = useOrdersTexts();
  const standing = standingOf(order);
  return <span class={`chip ${standing}`}>{t.standings[standing]}</span>;
}
