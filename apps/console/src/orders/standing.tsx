import type { JSX } from 'preact';
import { openWithdrawals, standingOf, type Order } from './order.js';
import { useOrdersTexts } from './orders.texts.js';
import { useWithdrawalTexts } from './withdrawal.texts.js';

/** The state of an order as a coloured word, and a warning if its buyer has withdrawn. */
export function StandingChip({ order }: { order: Order }): JSX.Element {
  const t = useOrdersTexts();
  const standing = standingOf(order);
  const { withdrew } = useWithdrawalTexts();
  return (
    <>
      <span class={`chip ${standing}`}>{t.standings[standing]}</span>
      {openWithdrawals(order).length > 0 && <span class="chip withdrew">{withdrew}</span>}
    </>
  );
}
